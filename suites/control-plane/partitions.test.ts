import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import type { Outcome } from '../support/outcome.ts';
import { aPausingNodeConfirmed } from '../support/rabbitmq-pauses.ts';
import { expectBrokerReturns } from '../support/rabbitmq-returns.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import { controlPlaneIsolated, controlPlaneManagement, controlPlaneUnreachable } from './basic.ts';

/**
 * VRRP has no quorum. The database, the queue and Redis have one, and must not split. The queue may only if a node
 * confirmed messages before it paused.
 */
function onlyVrrpSplits(report: Report): void {
  const excused = aPausingNodeConfirmed(report) && 'rabbitmq';
  const failed = report.verdict.judgements.filter(
    ({ measure, verdict }) => measure.name === 'two-primaries' && verdict === 'fail',
  );
  const systems = failed.map(({ finding }) => finding.subject.system);
  expect(systems.filter((system) => system !== excused)).toEqual(['edge']);
}

function theIsolatedBrokerConfirmed(report: Report): Outcome | undefined {
  const outcome = aPausingNodeConfirmed(report);
  return outcome && { ...outcome, failsBy: ['two-primaries'] };
}

/** The promotions that lose writes (docs/reference/known-defects.md), and how many at 25 a second. */
const PROMOTIONS = [
  // The old primary acknowledges for up to 12 s without replicas, and for 3 s while it is replaced.
  { workload: 'coordination', line: /\+switch-master/, atMost: 15 * 25 },
  // The promoted mirror confirms the waiting messages, at most those of 3 s, and new ones for 5 s until it pauses.
  { workload: 'messages', line: /Promoting mirror/, atMost: 8 * 25 },
];

/** No side has a majority, so whether a replica is promoted is a race. */
function aReplicaWasPromoted(report: Report): Outcome | undefined {
  const promoted = PROMOTIONS.filter(({ line }) => loggedBy(report, line).length > 0);
  if (promoted.length === 0) return undefined;
  return {
    name: `a replica was promoted for ${promoted.map(({ workload }) => workload).join(' and ')}`,
    failsBy: ['two-primaries'],
    mayFail: promoted.map(({ workload, atMost }) => ({
      measure: 'lost-writes',
      workload,
      atMost,
    })),
  };
}

test(
  'clients that cannot reach the VRRP master cause no split brain, and lose nothing',
  passes(controlPlaneUnreachable),
);

test(
  'a controller that is partitioned from its peers takes the virtual IPs too, and nothing is lost',
  fails(controlPlaneIsolated, ['two-primaries'], { or: theIsolatedBrokerConfirmed }),
  onlyVrrpSplits,
);

test(
  'without a management network every controller takes the virtual IPs, and only a promotion loses writes',
  fails(controlPlaneManagement, ['two-primaries'], { also: aReplicaWasPromoted }),
  (report) => {
    onlyVrrpSplits(report);
    expectBrokerReturns(report);
  },
);

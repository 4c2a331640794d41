import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import type { Outcome } from '../support/outcome.ts';
import { expectBrokerReturns } from '../support/rabbitmq-returns.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import { controlPlaneIsolated, controlPlaneManagement, controlPlaneUnreachable } from './basic.ts';

/** VRRP has no quorum. The database, the queue and Redis have one, and must not split. */
function onlyVrrpSplits({ verdict }: Report): void {
  const failed = verdict.judgements.filter(
    ({ measure, verdict }) => measure.name === 'two-primaries' && verdict === 'fail',
  );
  expect(failed.map(({ finding }) => finding.subject.system)).toEqual(['edge']);
}

/** The promotions that lose writes (docs/systems/control-plane.md), and how many at 25 a second. */
const PROMOTIONS = [
  // The old primary acknowledges for up to 12 s without replicas, and for 3 s while it is replaced.
  { workload: 'coordination', line: /\+switch-master/, atMost: 15 * 25 },
  // The promoted mirror confirms the waiting messages, at most those of 3 s, and pauses within a second.
  { workload: 'messages', line: /Promoting mirror/, atMost: 4 * 25 },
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
  fails(controlPlaneIsolated, ['two-primaries']),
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

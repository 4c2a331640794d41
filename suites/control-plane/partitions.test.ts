import { expect } from 'vitest';
import type { Outcome } from '../support/outcome.ts';
import { aNodeStayedDown } from '../support/rabbitmq-defects.ts';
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

/** The broker node of a partitioned controller pauses, and may then stay down. VRRP must split all the same. */
function aBrokerNodeStayedDown(report: Report): Outcome | undefined {
  const outcome = aNodeStayedDown(report);
  if (outcome === undefined) return undefined;
  const down = report.history.events.of('phase').flatMap((phase) => phase.down ?? []);
  expect(down.filter(({ service }) => service !== 'rabbitmq')).toEqual([]);
  return { ...outcome, failsBy: [...outcome.failsBy, 'two-primaries'] };
}

test(
  'clients that cannot reach the VRRP master cause no split brain, and lose nothing',
  passes(controlPlaneUnreachable),
);

test(
  'a controller that is partitioned from its peers takes the virtual IPs too, and nothing is lost',
  fails(controlPlaneIsolated, ['two-primaries'], { or: aBrokerNodeStayedDown }),
  onlyVrrpSplits,
);

test(
  'without a management network every controller takes the virtual IPs, and nothing is lost',
  fails(controlPlaneManagement, ['two-primaries'], { or: aBrokerNodeStayedDown }),
  onlyVrrpSplits,
);

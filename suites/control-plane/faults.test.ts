import { expect } from 'vitest';
import type { Report } from '../support/scenario-test.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  controlPlaneIsolated,
  controlPlaneKills,
  controlPlaneManagement,
  controlPlaneRolling,
  controlPlaneUnreachable,
} from './basic.ts';

/** VRRP has no quorum. The database, the queue and Redis have one, and must not split. */
function onlyVrrpSplits({ verdict }: Report): void {
  const failed = verdict.judgements.filter((judgement) => judgement.verdict === 'fail');
  expect(failed.map(({ finding }) => finding.subject.system)).toEqual(['edge']);
}

test(
  'each controller loses power in turn: services recover as predicted, and nothing is lost',
  passes(controlPlaneRolling),
);

test(
  'each service is killed on the node that leads it: it recovers as predicted, and nothing is lost',
  passes(controlPlaneKills),
);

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
  'without a management network every controller takes the virtual IPs, and nothing is lost',
  fails(controlPlaneManagement, ['two-primaries']),
  onlyVrrpSplits,
);

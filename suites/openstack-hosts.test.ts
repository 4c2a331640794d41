import { expect } from 'vitest';
import { openstackFenced, openstackMasakari } from './openstack-hosts.ts';
import { fails, passes, test } from './support/claims.ts';

test(
  'servers of a host that is fenced run once, elsewhere, and keep their volume',
  passes(openstackFenced),
);

test(
  'Masakari starts them elsewhere in time, and one without a volume gets a new disk',
  fails(openstackMasakari, ['lost-disks']),
  ({ verdict }) => {
    const failed = verdict.judgements.filter((one) => one.verdict === 'fail');
    expect(failed.map(({ finding }) => finding.subject.workload)).toEqual(['local']);
  },
);

import { expect } from 'vitest';
import { fails, passes, test } from '../support/scenario-test.ts';
import { openstackFenced, openstackMasakari } from './hosts.ts';

test(
  'the servers of a fenced host run exactly once on another host, and keep their volume',
  passes(openstackFenced),
);

test(
  'Masakari evacuates the servers in time, and a server without a volume gets a new disk',
  fails(openstackMasakari, ['lost-disks']),
  ({ verdict }) => {
    const failed = verdict.judgements.filter((one) => one.verdict === 'fail');
    expect(failed.map(({ finding }) => finding.subject.workload)).toEqual(['local']);
  },
);

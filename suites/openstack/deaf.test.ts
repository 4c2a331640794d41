import { expect } from 'vitest';
import { fails, test } from '../support/scenario-test.ts';
import { openstackDeaf } from './deaf.ts';

test(
  'a nova-compute that is silently partitioned from its broker node is unresponsive, but listed as up',
  fails(openstackDeaf, ['deaf']),
  ({ verdict }) => {
    const failed = verdict.judgements.filter((one) => one.verdict === 'fail');
    expect(failed.map(({ finding }) => finding)).toMatchObject([
      { subject: { machine: 'compute-1' }, note: expect.stringMatching(/reported "up" in [1-9]/) },
    ]);
  },
);

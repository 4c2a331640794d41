import { expect } from 'vitest';
import { unread } from '../support/outcome.ts';
import { fails, test } from '../support/scenario-test.ts';
import { openstackCellDown } from './cells.ts';

test(
  'the servers of a cell that cannot be read are unknown, and not lost',
  fails(openstackCellDown, ['rto.all', 'nodes-down'], { unknown: unread('lost-writes') }),
  ({ verdict }) => {
    const lost = verdict.judgements.filter(({ measure }) => measure.name === 'lost-writes');
    expect(lost).toMatchObject([
      { verdict: 'unknown', finding: { reason: expect.stringContaining('500') } },
    ]);
  },
);

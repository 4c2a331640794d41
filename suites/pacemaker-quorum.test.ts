import { expect } from 'vitest';
import { pacemakerIgnoresQuorum, pacemakerSeven, pacemakerSlowStop } from './pacemaker-quorum.ts';
import { fails, passes, test } from './support/claims.ts';
import { holders, shot } from './support/pacemaker.ts';

test(
  'of seven nodes four shoot the active one and serve; three that are left alone stop',
  passes(pacemakerSeven),
  (report) => {
    // Pacemaker does not always order the fence of the other two.
    expect(shot(report)).toContain('node-1');
    expect(
      shot(report)
        .slice(0, 3)
        .filter((node) => /[4-6]/.test(node)),
    ).toEqual([]);
    expect(holders(report, 1)).toEqual([expect.stringMatching(/[4-7]/)]);
    expect(holders(report, 2)).toEqual([]);
  },
);

test(
  'without fencing a minority is active until its stop is done',
  fails(pacemakerSlowStop, ['two-primaries']),
  (report) => expect(holders(report, 1)).toEqual([expect.stringMatching(/[23]/)]),
);

test(
  'a minority that ignores quorum stays active',
  fails(pacemakerIgnoresQuorum, ['two-primaries']),
  (report) => expect(holders(report, 1)).toHaveLength(2),
);

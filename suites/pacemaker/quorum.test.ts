import { expect } from 'vitest';
import { addressOwners, fencedMachines } from '../support/pacemaker.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import { pacemakerIgnoresQuorum, pacemakerSeven, pacemakerSlowStop } from './quorum.ts';

test(
  'four of seven nodes fence the other three and serve; three nodes alone stop',
  passes(pacemakerSeven),
  (report) => {
    expect(fencedMachines(report).slice(0, 3).toSorted()).toEqual(['node-1', 'node-2', 'node-3']);
    expect(addressOwners(report, 1)).toEqual([expect.stringMatching(/[4-7]/)]);
    expect(addressOwners(report, 2)).toEqual([]);
  },
);

test(
  'without fencing, a minority stays active until its stop completes',
  fails(pacemakerSlowStop, ['two-primaries']),
  (report) => expect(addressOwners(report, 1)).toEqual([expect.stringMatching(/[23]/)]),
);

test(
  'a minority that ignores quorum stays active',
  fails(pacemakerIgnoresQuorum, ['two-primaries']),
  (report) => expect(addressOwners(report, 1)).toHaveLength(2),
);

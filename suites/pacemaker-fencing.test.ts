import { expect } from 'vitest';
import { pacemakerFenceRace, pacemakerNoSwitch } from './pacemaker-fencing.ts';
import { fails, firstValue, test } from './support/claims.ts';
import { addressOwners, fencedMachines } from './support/pacemaker.ts';

test(
  'without a delay both nodes are fenced, and no data is lost',
  fails(pacemakerFenceRace, ['fenced']),
  (report) => {
    expect(fencedMachines(report).toSorted()).toEqual(['node-1', 'node-2']);
    expect(firstValue(report, 'lost-writes')).toBe(0);
  },
);

test(
  'a node that cannot reach the power switch does not take over, and no data is lost',
  fails(pacemakerNoSwitch, ['rto.all']),
  (report) => {
    expect(addressOwners(report, 1)).toEqual([]);
    expect(firstValue(report, 'lost-writes')).toBe(0);
  },
);

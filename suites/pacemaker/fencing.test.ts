import { expect } from 'vitest';
import { addressOwners, fencedMachines } from '../support/pacemaker.ts';
import { fails, firstValue, test } from '../support/scenario-test.ts';
import { pacemakerFenceRace, pacemakerNoSwitch } from './fencing.ts';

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

import { expect } from 'vitest';
import { pacemakerFenceRace, pacemakerNoSwitch } from './pacemaker-fencing.ts';
import { fails, firstValue, test } from './support/claims.ts';
import { holders, shot } from './support/pacemaker.ts';

test(
  'without a delay both nodes are shot, and their data is sound',
  fails(pacemakerFenceRace, ['fenced']),
  (report) => {
    expect(shot(report).toSorted()).toEqual(['node-1', 'node-2']);
    expect(firstValue(report, 'lost-writes')).toBe(0);
  },
);

test(
  'who can’t reach the power switch takes nothing over, and the data is sound',
  fails(pacemakerNoSwitch, ['rto.all']),
  (report) => {
    expect(holders(report, 1)).toEqual([]);
    expect(firstValue(report, 'lost-writes')).toBe(0);
  },
);

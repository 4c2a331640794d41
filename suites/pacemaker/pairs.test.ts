import { expect } from 'vitest';
import { addressOwners, fencedMachines } from '../support/pacemaker.ts';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import { pacemakerCut } from './basic.ts';
import { pacemakerPingTarget, pacemakerPlainPair } from './pairs.ts';
import { pacemakerDevice2 } from './sizes.ts';

test(
  'without a tie-breaker both nodes stop, and neither is fenced',
  fails(pacemakerPlainPair, ['longest-outage']),
  (report) => expect(addressOwners(report, 1)).toEqual([]),
);

test(
  'a ping target moves the service to the node that reaches the router, but is no tie-breaker',
  fails(pacemakerPingTarget, ['two-primaries']),
  (report) => {
    expect(addressOwners(report, 1)).toEqual(['node-2']);
    expect(addressOwners(report, 2)).toEqual(['node-1', 'node-2']);
  },
);

test(
  'with a delay the active node wins the fence race, and clients see no downtime',
  passes(pacemakerCut),
  (report) => {
    expect(fencedMachines(report)).toEqual(['node-2']);
    expect(firstValue(report, 'rto.all')).toBe(0);
  },
);

test(
  'with a quorum device the node that reaches it serves, and the other one is fenced',
  passes(pacemakerDevice2),
  (report) => expect(fencedMachines(report)).toEqual(['node-1', 'node-2']),
);

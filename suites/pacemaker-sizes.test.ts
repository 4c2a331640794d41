import { expect } from 'vitest';
import { pacemakerOf3 } from './pacemaker-sizes.ts';
import { passes, test } from './support/claims.ts';
import { fencedMachines } from './support/pacemaker.ts';

test(
  'three nodes recover from the loss of a node or its nginx in the predicted time',
  passes(pacemakerOf3),
  (report) => expect(fencedMachines(report)).toHaveLength(2),
);

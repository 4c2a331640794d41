import { expect } from 'vitest';
import { fencedMachines } from '../support/pacemaker.ts';
import { passes, test } from '../support/scenario-test.ts';
import { pacemakerOf3 } from './sizes.ts';

test(
  'three nodes recover from the loss of a node or its nginx in the predicted time',
  passes(pacemakerOf3),
  (report) => expect(fencedMachines(report)).toHaveLength(2),
);

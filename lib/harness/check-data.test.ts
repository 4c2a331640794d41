import { expect, test } from 'vitest';
import {
  at,
  chaos,
  controlPlane,
  diskFull,
  diskStall,
  edge,
  one,
  powerCycle,
  requests,
  type Scenario,
} from '../index.ts';
import { checkData } from './check-data.ts';

const faults = [diskStall({ lasts: 1 }), powerCycle({ offFor: 1 }), diskFull({ lasts: 1 })];

const on = (topology: Scenario['topology']) =>
  chaos('disks', {
    ...{ title: 'Disks are harmed', topology, workloads: [requests()], expect: [] },
    schedule: faults.map((fault) => at(0, fault, one())),
  });

test('every fault of disks is refused where no machine has data, and no power cut', () => {
  expect(() => checkData(on(edge()))).toThrow(
    /^blow 1, disk-stall: .* none in edge\nblow 3, disk-full/,
  );
  expect(() => checkData(on(controlPlane()))).not.toThrow();
});

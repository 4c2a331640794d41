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
} from '../../index.ts';
import { checkDiskFaults } from './check-disk-faults.ts';

const faults = [diskStall({ lasts: 1 }), powerCycle({ offFor: 1 }), diskFull({ lasts: 1 })];

const on = (topology: Scenario['topology']) =>
  chaos('disks', {
    title: 'Disk faults',
    topology,
    workloads: [requests()],
    expect: [],
    schedule: faults.map((fault) => at(0, fault, one())),
  });

test('a fault on a disk that its target lacks is rejected', () => {
  const stalling = (device: string) => () =>
    checkDiskFaults({
      ...on(controlPlane()),
      schedule: [at(0, diskStall({ lasts: 1, device }), one())],
    });
  expect(stalling('/dev/sdb')).toThrow("found '/dev/sdb'; it has none");
  expect(stalling('root')).not.toThrow();
});

test('every disk fault is rejected if no machine has data, but a power cut is not', () => {
  expect(() => checkDiskFaults(on(edge()))).toThrow(
    /^fault 1, disk-stall: .* none in edge\nfault 3, disk-full/,
  );
  expect(() => checkDiskFaults(on(controlPlane()))).not.toThrow();
});

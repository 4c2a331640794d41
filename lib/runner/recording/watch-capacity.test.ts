import { expect, test } from 'vitest';
import type { CpuUse } from '../../core/history/history.ts';
import { hasCpuCapacity } from './watch-capacity.ts';

/** A one-second sample on two CPUs. */
const look = (takenPercent: number, byOthers = 0): CpuUse => ({
  ...{ count: 2, busyPercent: takenPercent + byOthers, harnessPercent: 10 },
  servicesPercent: { 'a/service': takenPercent - 10 },
});
const looks = (one: CpuUse, times = 3) => Array.from({ length: times }, () => one);

test('a cluster that uses less than half of a host leaves capacity for another one', () => {
  expect(hasCpuCapacity(looks(look(60)))).toBe(true);
  expect(hasCpuCapacity(looks(look(110)))).toBe(false);
});

test('on a busy host, half a CPU must be left, however little a cluster uses', () => {
  expect(hasCpuCapacity(looks(look(20, 120)))).toBe(true);
  expect(hasCpuCapacity(looks(look(20, 140)))).toBe(false);
});

test('two samples are too few', () => {
  expect(hasCpuCapacity(looks(look(60), 2))).toBe(false);
});

test('CPU that other programs use is not available until they have ended', () => {
  const busy = looks(look(60, 120));
  expect(hasCpuCapacity(busy)).toBe(false);
  expect(hasCpuCapacity([...busy, ...looks(look(60))])).toBe(true);
});

test('a cluster that uses less because a machine is down still needs as much as before', () => {
  expect(hasCpuCapacity([...looks(look(110)), ...looks(look(60))])).toBe(false);
});

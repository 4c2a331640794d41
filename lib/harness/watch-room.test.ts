import { expect, test } from 'vitest';
import type { ProcessorUse } from '../core/history.ts';
import { hasRoom } from './watch-room.ts';

/** A one-second sample on two CPUs. */
const look = (takenPercent: number, byOthers = 0): ProcessorUse => ({
  ...{ count: 2, busyPercent: takenPercent + byOthers, harnessPercent: 10 },
  servicesPercent: { 'a/service': takenPercent - 10 },
});
const looks = (one: ProcessorUse, times = 3) => Array.from({ length: times }, () => one);

test('a cluster that uses less than half of a host leaves capacity for another one', () => {
  expect(hasRoom(looks(look(60)))).toBe(true);
  expect(hasRoom(looks(look(110)))).toBe(false);
});

test('on a busy host, half a CPU must be left, however little a cluster uses', () => {
  expect(hasRoom(looks(look(20, 120)))).toBe(true);
  expect(hasRoom(looks(look(20, 140)))).toBe(false);
});

test('two samples are too few', () => {
  expect(hasRoom(looks(look(60), 2))).toBe(false);
});

test('CPU that other programs use is not available until they have ended', () => {
  const busy = looks(look(60, 120));
  expect(hasRoom(busy)).toBe(false);
  expect(hasRoom([...busy, ...looks(look(60))])).toBe(true);
});

test('a cluster that uses less because a machine is down still needs as much as before', () => {
  expect(hasRoom([...looks(look(110)), ...looks(look(60))])).toBe(false);
});

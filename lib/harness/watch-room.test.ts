import { expect, test } from 'vitest';
import type { ProcessorUse } from '../core/history.ts';
import { hasRoom } from './watch-room.ts';

/** A second on two processors. */
const look = (takenPercent: number, byOthers = 0): ProcessorUse => ({
  ...{ count: 2, busyPercent: takenPercent + byOthers, harnessPercent: 10 },
  servicesPercent: { 'a/service': takenPercent - 10 },
});
const looks = (one: ProcessorUse, times = 3) => Array.from({ length: times }, () => one);

test('a cluster that takes less than half of a host leaves room for another one', () => {
  expect(hasRoom(looks(look(60)))).toBe(true);
  expect(hasRoom(looks(look(110)))).toBe(false);
});

test('of a host that others use there must be half a processor left, however little a cluster takes', () => {
  expect(hasRoom(looks(look(20, 120)))).toBe(true);
  expect(hasRoom(looks(look(20, 140)))).toBe(false);
});

test('two looks are too few', () => {
  expect(hasRoom(looks(look(60), 2))).toBe(false);
});

test('what others take is no room, until they have ended', () => {
  const busy = looks(look(60, 120));
  expect(hasRoom(busy)).toBe(false);
  expect(hasRoom([...busy, ...looks(look(60))])).toBe(true);
});

test('a cluster that takes less because a machine is away needs as much as before', () => {
  expect(hasRoom([...looks(look(110)), ...looks(look(60))])).toBe(false);
});

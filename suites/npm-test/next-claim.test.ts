import { expect, test } from 'vitest';
import { nextClaim, type Situation, tooLate, type UnderWay, type Waiting } from './next-claim.ts';

const claim = (rank: number, more: Partial<Waiting> = {}): Waiting => ({
  ...{ name: `claim ${rank}`, rank, expectedMs: 60_000, alone: false, demand: 'heavy' },
  ...more,
});

const underWay = (more: Partial<UnderWay> = {}): UnderWay => ({
  ...{ alone: false, demand: 'heavy', forMs: 60_000, remainingMs: 30_000 },
  ...more,
});

const [first, second] = [claim(1), claim(2)];

const situation = (more: Partial<Situation<Waiting>>): Situation<Waiting> => ({
  waiting: [second, first],
  running: [10_000, 30_000].map((remainingMs) => underWay({ remainingMs })),
  processors: 2,
  idleProcessors: 1,
  atMost: 3,
  leftMs: Infinity,
  ...more,
});

test('the first in order begins beside others where there is room', () => {
  expect(nextClaim(situation({}))).toBe(first);
});

test('none begins beside others where processors are busy, or a new cluster has not shown what it takes', () => {
  expect(nextClaim(situation({ idleProcessors: 0.3 }))).toBeUndefined();
  expect(
    nextClaim(situation({ running: [underWay(), underWay({ forMs: 2_000 })] })),
  ).toBeUndefined();
});

test('a light cluster needs less room, shows sooner what it takes, and overtakes nobody', () => {
  const light = claim(3, { demand: 'light' });
  expect(nextClaim(situation({ waiting: [light], idleProcessors: 0.6 }))).toBe(light);
  expect(nextClaim(situation({ waiting: [light, first], idleProcessors: 0.6 }))).toBeUndefined();
  expect(nextClaim(situation({ running: [underWay({ demand: 'light', forMs: 8_000 })] }))).toBe(
    first,
  );
  expect(nextClaim(situation({ running: [underWay({ forMs: 8_000 })] }))).toBeUndefined();
});

test('tests that measure no time run side by side on a busy host too, but not beside one that does', () => {
  const untimed = claim(1, { demand: 'untimed' });
  const one = underWay({ demand: 'untimed', forMs: 0 });
  const busy = { waiting: [untimed], idleProcessors: 0, atMost: 9 };
  expect(nextClaim(situation({ ...busy, running: [one, one] }))).toBe(untimed);
  expect(nextClaim(situation({ ...busy, running: [one, one, one] }))).toBeUndefined();
  expect(nextClaim(situation({ ...busy, running: [underWay()] }))).toBeUndefined();
  expect(nextClaim(situation({ ...busy, waiting: [first], running: [one] }))).toBeUndefined();
});

test('none begins in a lull of as many as the host carries', () => {
  expect(nextClaim(situation({ atMost: 2, idleProcessors: 1.9 }))).toBeUndefined();
});

test('one always runs, however busy the machine is', () => {
  const busy = { running: [], idleProcessors: 0 };
  expect(nextClaim(situation(busy))).toBe(first);
});

test('what needs the whole machine waits for the others, and they for it', () => {
  const alone = claim(0, { alone: true });
  expect(nextClaim(situation({ waiting: [first, alone] }))).toBeUndefined();
  expect(nextClaim(situation({ waiting: [first, alone], running: [] }))).toBe(alone);
  const running = [underWay({ alone: true, remainingMs: 90_000 })];
  expect(nextClaim(situation({ running }))).toBeUndefined();
});

test('while it waits, others begin that should end before it can', () => {
  const alone = claim(0, { alone: true });
  const short = claim(3, { expectedMs: 20_000 });
  const waiting = [alone, first, short];
  expect(nextClaim(situation({ waiting }))).toBe(short);
  expect(nextClaim(situation({ waiting, idleProcessors: 0.3 }))).toBeUndefined();
});

test('of those that can’t run beside each other, one does, and others go before the next', () => {
  const [one, next] = [0, 1].map((rank) => claim(rank, { apartFrom: 'killers' }));
  const running = [underWay({ apartFrom: 'killers', remainingMs: 9_000 })];
  const waiting = [first, one, next].filter((each) => each !== undefined);
  expect(nextClaim(situation({ waiting, running }))).toBe(first);
  expect(nextClaim(situation({ waiting }))).toBe(one);
});

test('what takes longer than there is time is too late, and only that', () => {
  const short = claim(3, { expectedMs: 20_000 });
  const waiting = [first, short, second];
  expect(tooLate(situation({ waiting, leftMs: 30_000 }))).toEqual([first, second]);
  expect(tooLate(situation({ waiting }))).toEqual([]);
});

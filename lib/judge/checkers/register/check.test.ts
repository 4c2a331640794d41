import { describe, expect, test } from 'vitest';
import { checkRegister } from './check.ts';
import type { RegisterOperation } from './operation.ts';

type Action =
  | { f: 'read'; output?: number | null }
  | { f: 'write'; value: number }
  | { f: 'cas'; value: readonly [number | null, number]; output?: 'mismatch' };

type Outcome = RegisterOperation['outcome'];

const write = (value: number): Action => ({ f: 'write', value });
const read = (output: number | null): Action => ({ f: 'read', output });
const cas = (expected: number | null, next: number): Action => ({
  f: 'cas',
  value: [expected, next],
});
const mismatch = (expected: number, next: number): Action => ({
  ...cas(expected, next),
  f: 'cas',
  value: [expected, next],
  output: 'mismatch',
});

/** Each entry is: start, end, operation, outcome. Ids are positions in the list. */
const history = (
  ...rows: readonly (readonly [number, number, Action, Outcome?])[]
): readonly RegisterOperation[] =>
  rows.map(([invokedAt, settledAt, action, outcome = 'ok'], id) => ({
    ...action,
    id,
    clientIndex: id,
    key: 7,
    invokedAt,
    settledAt,
    outcome,
  }));

const never = Number.POSITIVE_INFINITY;
const still = { now: () => 0 };
const check = (operations: readonly RegisterOperation[]) =>
  checkRegister(operations, { caps: { timeMs: 1_000, memoryMiB: 64 }, clock: still });

describe('a history is linearizable', () => {
  test.each([
    ['an empty history', history()],
    ['a read before the first write sees nothing', history([0, 1, read(null)], [2, 3, write(1)])],
    ['a read sees the write before it', history([0, 1, write(1)], [2, 3, read(1)])],
    ['a read concurrent with a write sees it', history([0, 9, write(1)], [1, 2, read(1)])],
    [
      'a read concurrent with a write does not see it yet',
      history([0, 9, write(1)], [1, 2, read(null)]),
    ],
    [
      'a write concurrent with others takes effect after them',
      history([0, 9, write(1)], [1, 2, write(2)], [3, 4, read(2)], [5, 6, read(1)]),
    ],
    [
      'operations that share one instant are concurrent',
      history([0, 1, write(1)], [1, 2, read(null)]),
    ],
    [
      'cas replaces the value that it expects',
      history([0, 1, write(1)], [2, 3, cas(1, 2)], [4, 5, read(2)]),
    ],
    ['cas on an empty register', history([0, 1, cas(null, 2)], [2, 3, read(2)])],
    [
      'a mismatch changes nothing',
      history([0, 1, write(1)], [2, 3, mismatch(5, 6)], [4, 5, read(1)]),
    ],
    [
      'a cas that failed did not happen',
      history([0, 1, write(1)], [2, 3, cas(1, 2), 'fail'], [4, 5, read(1)]),
    ],
    ['an open write took effect', history([0, never, write(1), 'info'], [2, 3, read(1)])],
    ['an open write never took effect', history([0, never, write(1), 'info'], [2, 3, read(null)])],
    [
      'an info write takes effect after its response',
      history([0, 1, write(1), 'info'], [2, 3, read(null)], [4, 5, read(1)]),
    ],
    [
      'an open cas after an open write, both seen at once',
      history(
        [0, 1, write(1), 'info'],
        [0, 1, cas(1, 2), 'info'],
        [2, 3, read(null)],
        [4, 5, read(2)],
      ),
    ],
    [
      'an open write explains a mismatch',
      history([0, 1, write(1)], [0, 1, write(3), 'info'], [2, 3, mismatch(1, 2)]),
    ],
    [
      'an open write is saved for the operation that needs it, although others could use it',
      history(
        [0, 5, cas(2, 1)],
        [1, 1, cas(0, 0)],
        [0, 0, write(0)],
        [1, 1, write(2), 'info'],
        [0, 0, write(1)],
        [0, 0, cas(2, 0), 'info'],
      ),
    ],
    ['a read with an unknown outcome is ignored', history([0, 1, read(9), 'info'])],
    ['a read without a result is ignored', history([0, 1, { f: 'read' }])],
    [
      'invalid timestamps cause no violation',
      history([Number.NaN, Number.NaN, read(1)], [5, 6, write(1)]),
    ],
  ])('%s', (_, operations) => {
    expect(check(operations)).toEqual({
      verdict: 'linearizable',
      keys: [],
      undecided: [],
    });
  });
});

describe('a history is not linearizable', () => {
  test.each([
    ['stale read', history([0, 1, write(1)], [2, 3, write(2)], [4, 5, read(1)]), 2, [2]],
    ['lost write', history([0, 1, write(1)], [2, 3, read(null)]), 1, [1]],
    ['read of a value that was never written', history([0, 1, write(1)], [2, 3, read(9)]), 1, [1]],
    ['read of a failed write', history([0, 1, write(1), 'fail'], [2, 3, read(1)]), 1, [null]],
    ['read from the future', history([0, 1, read(1)], [2, 3, write(1)]), 0, [null]],
    [
      'an open write does not act before it is invoked',
      history([0, 1, read(1)], [2, never, write(1), 'info']),
      0,
      [null],
    ],
    [
      'new-old inversion (Lamport 1986: regular, not atomic)',
      history([0, 1, write(1)], [2, 9, write(2)], [3, 4, read(2)], [5, 6, read(1)]),
      3,
      [2],
    ],
    [
      'an open write takes effect once',
      history([0, 1, write(1), 'info'], [2, 3, read(1)], [4, 5, write(2)], [6, 7, read(1)]),
      3,
      [2],
    ],
    [
      'lost update: two cas from one value',
      history([0, 1, write(1)], [2, 9, cas(1, 2)], [2, 8, cas(1, 3)]),
      1,
      [3],
    ],
    [
      'cas succeeds on a value that the register does not hold',
      history([0, 1, write(1)], [2, 3, cas(2, 3)]),
      1,
      [1],
    ],
    [
      'cas reports a mismatch on the value that the register holds',
      history([0, 1, write(1)], [2, 3, mismatch(1, 2)]),
      1,
      [1],
    ],
  ])('%s', (_, operations, stuck, values) => {
    expect(check(operations)).toMatchObject({
      verdict: 'not-linearizable',
      keys: [{ key: 7, stuck, values }],
      undecided: [],
    });
  });

  test('the evidence is complete and has an explanation', () => {
    const operations = history(
      [0, 10, write(1)],
      [20, 30, write(2)],
      [35, 100, write(3)],
      [40, 50, read(1)],
      [36, 37, write(4), 'info'],
      [60, 70, read(9)],
    );
    expect(check(operations).keys).toEqual([
      {
        key: 7,
        stuck: 3,
        concurrent: [2, 4],
        values: [2, 3, 4],
        writers: [0],
        prefix: 3,
        explanation:
          'Key 7: operation 3 (client 3, read 1, 40 ms to 50 ms) cannot be linearized with the 2 that returned before it. ' +
          'When it returned, the register could hold 2, 3 or 4. ' +
          '1 was written by operation 0 (client 0, write 1, 0 ms to 10 ms). ' +
          'Concurrent operations: 2 and 4.',
      },
    ]);
  });

  test('the explanation notes if only a failed write wrote the value', () => {
    const [found] = check(history([0, 1, write(1), 'fail'], [2, 3, read(1)])).keys;
    expect(found?.writers).toEqual([0]);
    expect(found?.explanation).toContain(
      '1 was written only by failed operations: operation 0 (client 0, write 1, from 0 ms, fail).',
    );
  });

  test('a cas that did not match wrote nothing', () => {
    const [found] = check(history([0, 1, write(1)], [2, 3, mismatch(5, 6)], [4, 5, read(6)])).keys;
    expect(found?.writers).toEqual([]);
    expect(found?.explanation).toContain('No operation wrote 6.');
  });

  test('each key is checked separately', () => {
    const good = history([0, 1, write(1)], [2, 3, read(1)]).map((one) => ({ ...one, key: 1 }));
    const bad = history([0, 1, read(1)]).map((one) => ({ ...one, id: 9, key: 2 }));
    const { verdict, keys } = check([...bad, ...good]);
    expect([verdict, keys.map(({ key }) => key)]).toEqual(['not-linearizable', [2]]);
  });
});

describe('caps', () => {
  /**
   * Twenty concurrent writes, then a read of a value that was never written. Every order must be
   * tried.
   */
  const hard: readonly RegisterOperation[] = [
    ...Array.from({ length: 20 }, (_, id): RegisterOperation => {
      return {
        id,
        clientIndex: id,
        key: 1,
        f: 'write',
        value: id,
        invokedAt: 0,
        settledAt: 1,
        outcome: 'ok',
      };
    }),
    {
      id: 20,
      clientIndex: 0,
      key: 1,
      f: 'read',
      output: 99,
      invokedAt: 2,
      settledAt: 3,
      outcome: 'ok',
    },
  ];
  const ticking = () => {
    let time = 0;
    return { now: () => time++ };
  };

  test('reaching the time limit gives unknown and names the limit', () => {
    const caps = { timeMs: 50, memoryMiB: 1_024 };
    expect(checkRegister(hard, { caps, clock: ticking() })).toEqual({
      verdict: 'unknown',
      keys: [],
      undecided: [
        {
          key: 1,
          cap: 'timeMs',
          reason:
            'Key 1 is inconclusive: the search through the orders of its 21 operations reached the limit of 50 ms for all keys (timeMs).',
        },
      ],
    });
  });

  test('reaching the memory limit gives unknown and names the limit', () => {
    const caps = { timeMs: 10_000, memoryMiB: 1 };
    expect(checkRegister(hard, { caps, clock: still })).toMatchObject({
      verdict: 'unknown',
      undecided: [{ key: 1, cap: 'memoryMiB' }],
    });
  });

  test('a time limit of 0 gives unknown, never linearizable', () => {
    const caps = { timeMs: 0, memoryMiB: 1 };
    const { verdict } = checkRegister(history([0, 1, write(1)]), { caps, clock: still });
    expect(verdict).toBe('unknown');
  });

  test('an undecided key does not hide a violation on another key', () => {
    const caps = { timeMs: 50, memoryMiB: 1_024 };
    const bad = history([0, 1, read(1)]);
    expect(checkRegister([...hard, ...bad], { caps, clock: ticking() })).toMatchObject({
      verdict: 'not-linearizable',
      keys: [{ key: 7 }],
      undecided: [{ key: 1, cap: 'timeMs' }],
    });
  });
});

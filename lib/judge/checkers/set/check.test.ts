import { describe, expect, test } from 'vitest';
import { checkSet } from './check.ts';
import type { Add, FinalRead, Read } from './types.ts';

/** Element n: sent at 100 n ms and acknowledged 10 ms later. Its id is 1000 + n. */
const add = (value: number, outcome: Add['outcome'] = 'ok'): Add => ({
  id: 1_000 + value,
  value,
  invokedAt: 100 * value,
  settledAt: outcome === 'open' ? Number.POSITIVE_INFINITY : 100 * value + 10,
  outcome,
});

/** A read that takes 10 ms. Its id is its start time. */
const read = (at: number, elements: readonly number[]): Read => ({
  id: at,
  invokedAt: at,
  settledAt: at + 10,
  elements,
});

const finals = (
  live: readonly (readonly number[])[],
  restarted: readonly (readonly number[])[] = live,
): readonly FinalRead[] =>
  (['live', 'restarted'] as const).flatMap((pass, round) =>
    (pass === 'live' ? live : restarted).map((elements, node) => ({
      machine: 'abc'.charAt(node),
      pass,
      elements,
      evidence: 5_000 + 10 * round + node,
    })),
  );

const three = [add(0), add(1), add(2)];
const all = [0, 1, 2];

test('an empty history has no findings', () => {
  expect(checkSet({ adds: [], reads: [], finalReads: [] })).toEqual({
    duplicates: { count: 0, examples: [] },
    neverSent: [],
    flicker: { count: 0, examples: [], elements: 0 },
    staleReads: { count: 0, examples: [], worstStalenessMs: 0 },
  });
});

describe('duplicates (which jepsen.checker/set-full is meant to find)', () => {
  test('an element appears twice in one read, and a value that was never sent three times', () => {
    const reads = [read(500, [0, 1, 2, 1]), read(600, [7, 7, 7, ...all])];
    expect(checkSet({ adds: three, reads, finalReads: [] }).duplicates).toEqual({
      count: 2,
      examples: [
        { value: 7, times: 3, seen: { read: 600 } },
        { value: 1, times: 2, seen: { read: 500 } },
      ],
    });
  });

  test('not an element that was sent twice, or that appears in two reads', () => {
    const adds = [...three, { ...add(1), id: 1_009 }];
    const reads = [read(500, [0, 1, 2, 1]), read(600, [0, 1, 2, 1])];
    expect(checkSet({ adds, reads, finalReads: [] }).duplicates.count).toBe(0);
  });
});

describe('flicker and staleness', () => {
  test('flicker: seen, absent from later reads, present at the end', () => {
    const reads = [read(300, all), read(400, [0, 2]), read(500, [0, 2]), read(600, all)];
    const found = checkSet({ adds: three, reads, finalReads: finals([all]) });
    expect(found.flicker).toEqual({
      count: 1,
      elements: 1,
      examples: [
        {
          value: 1,
          seenBy: 300,
          absent: [400, 500],
          durationMs: 110,
        },
      ],
    });
    expect(found.staleReads.examples).toMatchObject([
      { read: 500, missing: 1, stalenessMs: 390 },
      { read: 400, missing: 1, stalenessMs: 290 },
    ]);
  });

  test('flicker: one element disappears twice', () => {
    const reads = [read(300, all), read(400, [0, 1]), read(500, all), read(600, [0, 1])];
    const { flicker } = checkSet({ adds: three, reads, finalReads: finals([all]) });
    expect(flicker).toMatchObject({ count: 2, elements: 1 });
  });

  test('stale but no flicker: acknowledged, not yet seen, absent from a read', () => {
    const reads = [read(300, [0, 1]), read(400, all)];
    const found = checkSet({ adds: three, reads, finalReads: finals([all]) });
    expect(found.flicker.count).toBe(0);
    expect(found.staleReads).toEqual({
      count: 1,
      worstStalenessMs: 90,
      examples: [
        {
          read: 300,
          missing: 1,
          stalenessMs: 90,
        },
      ],
    });
  });

  test('flicker but not stale: unknown outcome, seen, absent, present at the end', () => {
    const reads = [read(300, [0]), read(400, [])];
    const found = checkSet({ adds: [add(0, 'info')], reads, finalReads: finals([[0]]) });
    expect(found.flicker).toMatchObject({ count: 1, examples: [{ value: 0 }] });
    expect(found.staleReads.count).toBe(0);
  });

  test('a read that lacks only lost elements is not lagging', () => {
    const found = checkSet({
      adds: three,
      reads: [read(300, [0, 1])],
      finalReads: finals([[0, 1]]),
    });
    expect(found.staleReads).toMatchObject({
      count: 1,
      worstStalenessMs: 0,
      examples: [{ missing: 1, stalenessMs: 0 }],
    });
    expect(found.flicker.count).toBe(0);
  });

  test.each([
    ['a read concurrent with the add', [read(205, [0, 1])]],
    ['a read that begins as the add is acknowledged', [read(210, [0, 1])]],
    ['a read that begins as the one that saw it completes', [read(200, all), read(210, [0, 1])]],
    ['a read concurrent with the one that saw it', [read(204, all), read(206, [0, 1])]],
  ])('neither: %s', (_, reads) => {
    const found = checkSet({ adds: three, reads, finalReads: finals([all]) });
    expect([found.flicker.count, found.staleReads.count]).toEqual([0, 0]);
  });
});

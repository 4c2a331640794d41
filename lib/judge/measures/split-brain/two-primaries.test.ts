import { describe, expect, test } from 'vitest';
import type { HistoryEvent } from '../../../history/history.ts';
import { amountOf } from '../../verdict/measure.ts';
import { literalHistory } from '../testing/literal-history.ts';
import { twoPrimaries } from './two-primaries.ts';

const asPrimary = (t: number, machine: string, members: string[]): HistoryEvent => ({
  t,
  type: 'observation',
  system: 'toy',
  machine,
  reachable: true,
  role: 'primary',
  members,
  state: {},
});

const none = (t: number, machine: string): HistoryEvent => ({
  t,
  type: 'observation',
  system: 'toy',
  machine,
  reachable: false,
  role: 'none',
  members: [],
  state: {},
});

const measure = (...events: readonly HistoryEvent[]) => twoPrimaries.of(literalHistory(events));

test('two primaries of groups without a common member are a split brain', () => {
  const found = measure(
    asPrimary(0, 'a', ['a']),
    asPrimary(1_000, 'a', ['a']),
    asPrimary(300, 'b', ['b', 'c']),
    asPrimary(1_500, 'b', ['b', 'c']),
  );
  expect(found).toMatchObject([{ status: 'known', value: 700, resolution: 100 }]);
});

test('members of one group, or of overlapping groups, are not a split brain', () => {
  const found = measure(
    asPrimary(0, 'a', ['a', 'b', 'c']),
    asPrimary(1_000, 'a', ['a', 'b', 'c']),
    asPrimary(0, 'b', ['b', 'c']),
    asPrimary(1_000, 'b', ['b', 'c']),
  );
  expect(found).toMatchObject([{ value: 0 }]);
});

test('the result is unknown if roles cannot be determined', () => {
  const seen = asPrimary(0, 'a', ['a']);
  expect(measure({ ...seen, type: 'observation', role: 'unknown' } as HistoryEvent)).toMatchObject([
    { status: 'unknown', reason: expect.stringContaining('role'), harmless: expect.any(String) },
  ]);
});

test.for([
  { nodes: ['a', 'b'], f: 'add', lastRole: 'unknown', isOwed: true },
  { nodes: ['a'], f: 'add', lastRole: 'unknown', isOwed: false },
  { nodes: ['a', 'b'], f: 'get', lastRole: 'unknown', isOwed: false },
  { nodes: ['a', 'b'], f: 'add', lastRole: 'replica', isOwed: false },
])(
  'unknown roles rule out a pass only if a cluster with writes may have stayed split: %j',
  (one) => {
    const polls = (t: number, role: string) =>
      one.nodes.map((node) => ({ ...asPrimary(t, node, []), role }) as HistoryEvent);
    const operation = { workload: 'set', id: 0 };
    const [found] = measure(
      ...polls(0, 'unknown'),
      { ...operation, t: 400, type: 'invoke', clientIndex: 0, due: 400, f: one.f, value: 1 },
      { ...operation, t: 410, type: 'ok', machine: 'a' },
      ...polls(1_000, one.lastRole),
    );
    expect(found?.status).toBe('unknown');
    expect(found?.harmless === undefined).toBe(one.isOwed);
  },
);

test('a node that is down does not make unknown roles known', () => {
  const hidden = { ...asPrimary(0, 'a', ['a']), role: 'unknown' } as HistoryEvent;
  expect(measure(hidden, none(100, 'a'))).toMatchObject([{ status: 'unknown' }]);
});

test('a primary that takes over from a stopped primary is not a split brain', () => {
  const found = measure(
    asPrimary(0, 'a', ['a']),
    asPrimary(100, 'a', ['a']),
    none(200, 'a'),
    asPrimary(300, 'b', ['b']),
    asPrimary(900, 'b', ['b']),
  );
  expect(found).toMatchObject([{ value: 0 }]);
});

test('an overlap seen at a single instant counts as one poll interval', () => {
  const found = measure(
    asPrimary(0, 'a', ['a']),
    asPrimary(1_000, 'a', ['a']),
    asPrimary(500, 'b', ['b']),
  );
  expect(found).toMatchObject([{ value: 100 }]);
});

/** A write that a machine acknowledged, 5 ms after it was sent. */
const written = (t: number, machine: string, id: number): HistoryEvent[] => [
  { t, type: 'invoke', workload: 'set', id, clientIndex: 0, due: t, f: 'add', value: id },
  { t: t + 5, type: 'ok', workload: 'set', id, machine },
];

test('a machine that acknowledges writes counts as primary until the last of them was sent', () => {
  const found = measure(
    asPrimary(0, 'a', ['a']),
    ...written(180, 'a', 1),
    ...written(190, 'a', 2),
    none(200, 'a'),
    asPrimary(40, 'b', ['b', 'c']),
    asPrimary(400, 'b', ['b', 'c']),
  );
  expect(found).toMatchObject([{ value: 150 }]);
  expect(found[0]?.evidence).toHaveLength(4);
  // The election of a, before the overlap, is the first event.
  expect(found[0]?.evidence).not.toContain(0);
});

test('a write acknowledged after the machine reported another role is no evidence', () => {
  const found = measure(
    asPrimary(0, 'a', ['a']),
    ...written(198, 'a', 1),
    none(200, 'a'),
    ...written(300, 'a', 2),
    asPrimary(150, 'b', ['b', 'c']),
    asPrimary(400, 'b', ['b', 'c']),
  );
  expect(found).toMatchObject([{ value: 0 }]);
});

test('there is no finding without observations', () => {
  expect(measure()).toEqual([]);
});

test('with several resources, only a resource that is active on two machines counts, whatever their roles', () => {
  const holding = (machine: string, ...holds: string[]) =>
    [0, 500].map((t) => ({ ...none(t, machine), reachable: true, holds }));
  const apart = [...holding('a', 'address 1'), ...holding('b', 'address 2')];
  expect(measure(...apart)).toMatchObject([{ value: 0 }]);
  expect(measure(...apart, ...holding('c', 'address 2'))).toMatchObject([
    {
      value: 500,
      note: 'b and c, first at 0.00 s into the run; active on two machines: address 2',
    },
  ]);
});

test('the result is unknown if no other node could report the role of a node without a status API', () => {
  const reported = (role: 'replica' | 'unknown') =>
    ({ ...asPrimary(500, 'b', []), role, indirect: true }) as HistoryEvent;
  const primary = [asPrimary(0, 'a', ['a']), asPrimary(1_000, 'a', ['a'])];
  expect(measure(...primary, reported('replica'))).toMatchObject([{ status: 'known', value: 0 }]);
  expect(measure(...primary, reported('unknown'))).toMatchObject([{ status: 'unknown' }]);
});

test.each([
  ['acknowledges a write', 'add', 700],
  ['only delivers a message', 'receive', 0],
])('a primary that is stepping down and %s', (_, f, value) => {
  const steppingDown = (t: number) =>
    ({ ...asPrimary(t, 'a', ['a']), role: 'unknown', steppingDown: true }) as HistoryEvent;
  const operation = { workload: 'set', id: 0 };
  const found = measure(
    steppingDown(0),
    { ...operation, t: 400, type: 'invoke', clientIndex: 0, due: 400, f, value: 1 },
    { ...operation, t: 410, type: 'ok', machine: 'a' },
    steppingDown(1_000),
    asPrimary(300, 'b', ['b', 'c']),
    asPrimary(1_500, 'b', ['b', 'c']),
  );
  expect(found).toMatchObject([{ status: 'known', value }]);
});

describe('an old primary that returns', () => {
  const final: HistoryEvent = { t: 2_050, type: 'phase', phase: 'final' };
  const current = [0, 1_000, 2_000, 3_000].map((t) => asPrimary(t, 'b', ['b', 'c']));
  const old = [asPrimary(300, 'a', ['a']), asPrimary(900, 'a', ['a'])];
  const demoted = [...current, ...old, none(1_000, 'a'), ...written(500, 'b', 0), final];

  test.for<[string, readonly HistoryEvent[]]>([
    ['takes no write, and gives up its role', demoted],
    ['takes writes only afterwards', [...demoted, ...written(1_500, 'a', 1)]],
    ['leads only in the final restart', [...current, final, asPrimary(2_500, 'a', ['a'])]],
  ])('is harmless if it %s', ([, events]) => {
    const [found] = measure(...events);
    expect(found && amountOf(found)).toBeGreaterThan(0);
    expect(found?.harmless).toBeDefined();
  });

  test.for<[string, readonly HistoryEvent[]]>([
    ['takes a write', [...demoted, ...written(600, 'a', 1)]],
    ['takes a write after its last poll', [...demoted, ...written(950, 'a', 1)]],
    ['stays primary', [...current, ...old, asPrimary(1_990, 'a', ['a']), final]],
    ['should have been fenced', demoted.map((one) => ({ ...one, managed: true }))],
  ])('is not harmless if it %s', ([, events]) => {
    const [found] = measure(...events);
    expect(found && amountOf(found)).toBeGreaterThan(0);
    expect(found?.harmless).toBeUndefined();
  });
});

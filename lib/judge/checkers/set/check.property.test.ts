import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { divergence, lostWrites, phantoms } from '../../measures/durability/data-integrity.ts';
import { literalHistory } from '../../measures/testing/literal-history.ts';
import { checkSet } from './check.ts';
import { anyHistory, correctHistory } from './testing/arbitrary-set.ts';
import { naiveCounts } from './testing/naive-set.ts';
import type { SetHistory, SetResult } from './types.ts';

/** The numbers of a result, without the examples. */
function countsOf({ duplicates, flicker, staleReads }: SetResult) {
  return {
    duplicates: duplicates.count,
    flicker: flicker.count,
    flickering: flicker.elements,
    stale: staleReads.count,
    lagging: staleReads.examples.filter(({ stalenessMs }) => stalenessMs > 0).length,
    missing: staleReads.examples.map(({ missing }) => missing).sort(),
  };
}

/** The names of the anomalies that the checker and the measures find in a history. */
function anomalies(history: SetHistory) {
  const measured = measuredHistory(history);
  return [
    ...Object.entries(checkSet(history)).filter(([, found]) => 'count' in found && found.count > 0),
    ...Object.entries({ lost: lostWrites, phantoms, divergence }).filter(([, { of }]) =>
      of(measured).some((one) => one.status === 'known' && one.value > 0),
    ),
  ].map(([name]) => name);
}

const shuffled = <T>(items: readonly T[]) =>
  fc.shuffledSubarray([...items], { minLength: items.length });

describe('any history', () => {
  test('gives the same counts as the reference implementation', async () => {
    await fc.assert(
      fc.property(anyHistory(), (history) => {
        expect(naiveCounts(history)).toMatchObject(countsOf(checkSet(history)));
      }),
      { numRuns: 500 },
    );
  });

  test('gives the same result in any order of adds, reads and elements, and on a second run', async () => {
    const pair = anyHistory().chain((history) =>
      fc
        .record({
          adds: shuffled([...history.adds]),
          reads: shuffled([...history.reads]),
          finalReads: shuffled(history.finalReads),
        })
        .map((other): [SetHistory, SetHistory] => [
          history,
          {
            ...other,
            reads: other.reads.map((read) => ({
              ...read,
              elements: Float64Array.from(Array.from(read.elements).reverse()),
            })),
          },
        ]),
    );
    await fc.assert(
      fc.property(pair, ([one, other]) => {
        expect(checkSet(other)).toEqual(checkSet(one));
        expect(checkSet(one)).toEqual(checkSet(one));
      }),
      { numRuns: 200 },
    );
  });

  test('gives the reference counts of lost-writes, phantoms and divergence', async () => {
    await fc.assert(
      fc.property(correctHistory(), fc.nat(), fc.nat(), (history, node, nth) => {
        const holed = withoutIn(history, node % 6, nth);
        const measured = measuredHistory(holed);
        const found = naiveCounts({ ...holed, reads: [] });
        const value = (measure: typeof phantoms) =>
          measure.of(measured).map((one) => ('value' in one ? one.value : Number.NaN));
        expect(value(lostWrites)).toEqual([found.lost]);
        expect(value(phantoms)).toEqual([found.phantoms]);
        expect(value(divergence)).toEqual([found.divergence]);
      }),
      { numRuns: 100 },
    );
  });
});

describe('a correct history', () => {
  test('has no anomaly, with or without final reads', async () => {
    await fc.assert(
      fc.property(correctHistory(), (history) => {
        expect(anomalies(history)).toEqual([]);
        const during = { ...history, finalReads: [] };
        expect(anomalies(during)).toEqual([]);
      }),
      { numRuns: 300 },
    );
  });

  const injected = (inject: (history: SetHistory, value: number) => SetHistory, names: string[]) =>
    fc.assert(
      fc.property(correctHistory(), fc.nat(), (history, nth) => {
        const acknowledged = history.adds.filter(({ outcome }) => outcome === 'ok');
        const value = acknowledged.at(nth % acknowledged.length)?.value;
        fc.pre(value !== undefined);
        expect(anomalies(inject(history, value))).toEqual(expect.arrayContaining(names));
      }),
      { numRuns: 100 },
    );

  test('with one element missing from one final read: lost, divergence', async () => {
    await injected(
      (history, value) => ({
        ...history,
        finalReads: history.finalReads.map((read, at) =>
          at === 4 ? { ...read, elements: without(read.elements, value) } : read,
        ),
      }),
      ['lost', 'divergence'],
    );
  });

  test('with one element missing from a late read: stale', async () => {
    await injected((history, value) => lateReads(history, [[value]]), ['staleReads']);
  });

  test('with one element missing from the second of two late reads: flicker', async () => {
    await injected(
      (history, value) => lateReads(history, [[], [value]]),
      ['flicker', 'staleReads'],
    );
  });

  test('with an element twice in a read: duplicate', async () => {
    await injected(
      (history, value) => {
        const [first, ...rest] = history.finalReads;
        if (first === undefined) return history;
        const elements = [...Array.from(first.elements), value];
        return { ...history, finalReads: [{ ...first, elements }, ...rest] };
      },
      ['duplicates'],
    );
  });

  test('with a failed add whose element is present: phantom', async () => {
    await injected(
      (history, value) => ({
        ...history,
        adds: history.adds.map((add) =>
          add.value === value ? { ...add, outcome: 'fail' as const } : add,
        ),
      }),
      ['phantoms'],
    );
  });
});

function without(elements: ArrayLike<number>, value: number | undefined): readonly number[] {
  return Array.from(elements).filter((one) => one !== value);
}

function withoutIn(history: SetHistory, node: number, nth: number): SetHistory {
  const finalReads = history.finalReads.map((read, at) =>
    at === node ? { ...read, elements: without(read.elements, read.elements[nth % 90]) } : read,
  );
  return { ...history, finalReads };
}

/** Appends sequential reads to the history. Each contains everything except some values. */
function lateReads(history: SetHistory, holes: readonly (readonly number[])[]): SetHistory {
  const all = Array.from(history.finalReads[0]?.elements ?? []);
  const late = holes.map((hole, nth) => ({
    id: 900 + nth,
    invokedAt: 1_000 + 20 * nth,
    settledAt: 1_010 + 20 * nth,
    elements: all.filter((value) => !hole.includes(value)),
  }));
  return { ...history, reads: [...history.reads, ...late] };
}

/** Converts it to the history format that measures read. */
function measuredHistory({ adds, finalReads }: SetHistory) {
  const base = { workload: 'set' };
  return literalHistory([
    ...[...adds].flatMap(({ id, value, invokedAt: t, settledAt, outcome }) => [
      { t, type: 'invoke' as const, ...base, id, clientIndex: 0, due: t, f: 'add', value },
      ...(outcome === 'open' ? [] : [{ t: settledAt, type: outcome, ...base, id }]),
    ]),
    ...finalReads.map(({ machine, pass, elements }) => ({
      t: 9_000,
      type: 'final-read' as const,
      ...base,
      machine,
      pass,
      elements: Array.from(elements),
    })),
  ]);
}

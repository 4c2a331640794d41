import type { Add } from './types.ts';
import { ValueIndex } from './value-index.ts';

/**
 * The distinct values that were sent, each with an index. Acknowledged values come first, in
 * acknowledgement order, then values with an unknown outcome, then values that definitely failed.
 * So "acknowledged", "may have happened" and "acknowledged before t" are each a prefix of the
 * indexes.
 */
export interface Elements {
  readonly size: number;
  /** Indexes below this were acknowledged. */
  readonly acknowledged: number;
  /** Indexes below this may have happened; the others failed. */
  readonly possible: number;
  readonly values: Float64Array;
  /**
   * The time of the first acknowledgement, in ms. Ascending below `acknowledged`, meaningless
   * above.
   */
  readonly acknowledgedAt: Float64Array;
  /** How many adds of the value may have happened, at least 1. */
  readonly attempts: Int32Array;
  readonly index: ValueIndex;
}

/**
 * Assigns an index to every value. A value that was sent more than once counts by its best outcome.
 */
export function elementsOf(adds: readonly Add[]): Elements {
  const index = new ValueIndex(Float64Array.from(adds, ({ value }) => value));
  const columns = emptyColumns(adds.length);
  const [ok, unknown, failed] = classes(adds);
  for (const add of ok) enter(add, index, columns);
  const acknowledged = index.size;
  for (const add of unknown) enter(add, index, columns);
  const possible = index.size;
  for (const add of failed) if (index.indexOf(add.value) < 0) enter(add, index, columns);
  return { size: index.size, acknowledged, possible, values: index.values, ...columns, index };
}

/** How many elements were acknowledged before a time. They have the first indexes. */
export function acknowledgedBefore(
  { acknowledged, acknowledgedAt }: Elements,
  time: number,
): number {
  let [low, high] = [0, acknowledged];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((acknowledgedAt[middle] ?? 0) < time) low = middle + 1;
    else high = middle;
  }
  return low;
}

function emptyColumns(size: number) {
  return {
    acknowledgedAt: new Float64Array(size),
    attempts: new Int32Array(size),
  };
}

function classes(adds: readonly Add[]): [Add[], Add[], Add[]] {
  const sorted: [Add[], Add[], Add[]] = [[], [], []];
  for (const add of adds)
    sorted[add.outcome === 'ok' ? 0 : add.outcome === 'fail' ? 2 : 1].push(add);
  for (const group of sorted) group.sort(bySettlement);
  return sorted;
}

function bySettlement(one: Add, other: Add): number {
  if (one.settledAt !== other.settledAt) return one.settledAt < other.settledAt ? -1 : 1;
  return one.id - other.id;
}

function enter(add: Add, index: ValueIndex, columns: ReturnType<typeof emptyColumns>): void {
  const known = index.indexOf(add.value);
  const element = known < 0 ? index.add(add.value) : known;
  if (known < 0) columns.acknowledgedAt[element] = add.settledAt;
  columns.attempts[element] = (columns.attempts[element] ?? 0) + 1;
}

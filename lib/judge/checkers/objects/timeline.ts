import type { ObjectWrite } from './types.ts';

/** A write, or the state before the first one. */
export type Origin = Pick<ObjectWrite, 'checksum' | 'invokedAt' | 'settledAt' | 'outcome'> & {
  readonly write: ObjectWrite | undefined;
};

/** Evidence, from an operation that completed at `at`, that a write had begun by then. */
export interface Witness {
  readonly at: number;
  readonly origin: Origin;
}

/** The initial state: the object is absent. */
export const initialState: Origin = {
  checksum: undefined,
  invokedAt: Number.NEGATIVE_INFINITY,
  settledAt: Number.NEGATIVE_INFINITY,
  outcome: 'ok',
  write: undefined,
};

/** The latest time at which a write may have taken effect. Infinity if its outcome is unknown. */
export function latestEffect({ outcome, settledAt }: Origin): number {
  return outcome === 'ok' ? settledAt : Number.POSITIVE_INFINITY;
}

/** Returns the last-invoked write among those witnessed strictly before a time. */
export type Newest = (time: number) => Origin | undefined;

/** Builds a lookup for the newest write that was witnessed before any given time. */
export function newestOf(witnesses: readonly Witness[]): Newest {
  const sorted = witnesses.toSorted((one, other) => one.at - other.at);
  const newest: Origin[] = [];
  for (const { origin } of sorted) {
    const before = newest.at(-1);
    newest.push(before === undefined || origin.invokedAt > before.invokedAt ? origin : before);
  }
  return (time) => newest[countBefore(sorted, time) - 1];
}

function countBefore(sorted: readonly Witness[], time: number): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle]?.at ?? Number.POSITIVE_INFINITY) < time) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The result of one trial: a value, a lower bound (censored), or unknown. */
export type Trial =
  | { readonly kind: 'known'; readonly value: number; readonly resolution: number }
  | { readonly kind: 'censored'; readonly atLeast: number }
  | { readonly kind: 'unknown'; readonly reason: string };

/** The range that contains a value. `atMost` is Infinity if the value is censored. */
export interface Span {
  readonly atLeast: number;
  readonly atMost: number;
}

/** The trials of one measure, sorted. */
export interface Sample {
  /** The number of known and censored trials. Only these count. */
  readonly n: number;
  readonly censored: number;
  readonly unknown: number;
  /** Why trials are unknown: each reason once, sorted. */
  readonly reasons: readonly string[];
  /** The coarsest resolution of the known values, in their unit. 0 if there are none. */
  readonly resolution: number;
  /** Lower bounds of the n trials, ascending. A censored trial counts as its recorded value. */
  readonly atLeast: readonly number[];
  /** Upper bounds of the n trials, ascending. A censored trial counts as Infinity. */
  readonly atMost: readonly number[];
}

/** Sorts trials. A trial whose value is NaN or -Infinity becomes unknown. */
export function sampleOf(trials: readonly Trial[]): Sample {
  const sound = trials.map(validatedTrial);
  const known = sound.filter((trial) => trial.kind === 'known');
  const censored = sound.filter((trial) => trial.kind === 'censored');
  const unknown = sound.filter((trial) => trial.kind === 'unknown');
  const values = known.map(({ value }) => value);
  return {
    n: known.length + censored.length,
    censored: censored.length,
    unknown: unknown.length,
    reasons: [...new Set(unknown.map(({ reason }) => reason))].toSorted(),
    resolution: known.reduce((coarsest, { resolution }) => Math.max(coarsest, resolution), 0),
    atLeast: [...values, ...censored.map(({ atLeast }) => atLeast)].toSorted(ascending),
    atMost: [...values, ...censored.map(() => Number.POSITIVE_INFINITY)].toSorted(ascending),
  };
}

/**
 * The range of the value at a rank, from 1 to n.
 *
 * Every value is between its own lower and upper bound. So the r-th smallest value is between the
 * r-th smallest lower bound and the r-th smallest upper bound.
 */
export function orderStatistic({ atLeast, atMost }: Sample, rank: number): Span {
  const [lower, upper] = [atLeast[rank - 1], atMost[rank - 1]];
  if (lower === undefined || upper === undefined) {
    throw new RangeError(`orderStatistic: expected a rank of 1 to ${atLeast.length}, got ${rank}`);
  }
  return { atLeast: lower, atMost: upper };
}

function validatedTrial(trial: Trial): Trial {
  if (trial.kind === 'unknown') return trial;
  const bound = trial.kind === 'known' ? trial.value : trial.atLeast;
  if (bound > Number.NEGATIVE_INFINITY) return trial;
  return { kind: 'unknown', reason: `${bound} is not a valid measurement` };
}

/** Two infinite values differ by NaN, which sorting treats as equal. */
const ascending = (one: number, other: number): number => one - other;

/** At most this many items, spread evenly over all. The last one is always among them. */
export const evenlySpaced = <Item>(items: readonly Item[], most: number): readonly Item[] =>
  items.filter(
    (_, index) =>
      Math.floor(((index + 1) * most) / items.length) > Math.floor((index * most) / items.length),
  );

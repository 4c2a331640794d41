import { FIRST_LOOK } from './plan/plan.ts';

/** A budget that will probably be used up before times are compared for the first time. */
export interface ShortBudget {
  /** Of each scenario that is open. */
  readonly pairs: number;
  /** For these, from the gate's begin. */
  readonly neededMs: number;
  /** For all that are planned. */
  readonly plannedMs: number;
}

export interface Pace {
  readonly budgetMs: number;
  readonly usedMs: number;
  /** How many pairs of each scenario are planned. */
  readonly planned: number;
  /** Pairs that have run, by scenario. */
  readonly done: ReadonlyMap<string, number>;
  /** Scenarios of which more is to be known. */
  readonly open: readonly string[];
}

/** By the mean of the pairs so far; undefined where the budget is enough. */
export function shortBudget(pace: Pace): ShortBudget | undefined {
  const { budgetMs, usedMs, planned, done, open } = pace;
  const pairMs = usedMs / sumOf([...done.values()]);
  const left = [...done].filter(([scenario, pairs]) => pairs === 0 || open.includes(scenario));
  const msFor = (wanted: number): number =>
    usedMs + pairMs * sumOf(left.map(([, pairs]) => Math.max(0, wanted - pairs)));
  const pairs = Math.min(FIRST_LOOK, planned);
  const neededMs = msFor(pairs);
  const isShort = neededMs > Math.max(budgetMs, usedMs);
  return isShort ? { pairs, neededMs, plannedMs: msFor(planned) } : undefined;
}

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0);

import type { Mutation } from './mutation.ts';
import type { MutationResult } from './mutation-result.ts';

/**
 * `caught` and `passed` are as it should be. `missed`: the gate passed a harmful change; `mistaken`: it
 * failed one for another reason than it must, or failed a harmless one; `open`: it could not tell.
 */
export type Outcome = 'caught' | 'missed' | 'passed' | 'mistaken' | 'open' | 'not run';

export interface CatchRow {
  readonly mutation: Mutation;
  readonly outcome: Outcome;
  /** Undefined where it was not run, or not as it is now. */
  readonly result: MutationResult | undefined;
}

export interface CatchTable {
  readonly rows: readonly CatchRow[];
  readonly harmful: Tally;
  readonly harmless: Tally;
}

export interface Tally {
  readonly all: number;
  readonly right: number;
  readonly wrong: number;
  readonly open: number;
  readonly notRun: number;
}

export interface HeldMutation {
  readonly mutation: Mutation;
  /** Of what its runs are made of now. */
  readonly digest: string;
}

/**
 * Each mutation with what was measured of it last; a pure function of what is kept. What was measured of
 * other files, scenarios or bounds than there are now counts as not run.
 */
export function catchTable(
  held: readonly HeldMutation[],
  results: readonly MutationResult[],
): CatchTable {
  const rows = held.map((one): CatchRow => {
    const { mutation } = one;
    const result = standingResult(one, results);
    return { mutation, result, outcome: outcomeOf(mutation, result) };
  });
  const of = (effect: Mutation['effect']) =>
    tally(rows.filter(({ mutation }) => mutation.effect === effect));
  return { rows, harmful: of('harmful'), harmless: of('harmless') };
}

/** Whether running it again would be for nothing. */
export function isKept(held: HeldMutation, results: readonly MutationResult[]): boolean {
  const result = standingResult(held, results);
  return result !== undefined && isSettled(result);
}

/** A gate that had all of its pairs and could not tell takes an earlier verdict back; one that was cut short does not. */
function standingResult(
  { mutation, digest }: HeldMutation,
  results: readonly MutationResult[],
): MutationResult | undefined {
  const own = results.filter((one) => one.mutation === mutation.name && one.digest === digest);
  return own.findLast((one) => isSettled(one) || one.endedBy === 'pairs') ?? own.at(-1);
}

const isSettled = ({ verdict }: MutationResult): boolean =>
  verdict === 'pass' || verdict === 'fail';

/** By the gate's verdict and what it rests on, never by what was foretold. */
export function outcomeOf(mutation: Mutation, result: MutationResult | undefined): Outcome {
  if (result === undefined) return 'not run';
  if (!isSettled(result)) return 'open';
  if (mutation.effect === 'harmless') return result.verdict === 'pass' ? 'passed' : 'mistaken';
  if (result.verdict === 'pass') return 'missed';
  // A change that the files alone fail has no measure against it.
  const isMeant =
    result.runs === 0 || result.against.some((measure) => mutation.caughtBy.includes(measure));
  return isMeant ? 'caught' : 'mistaken';
}

function tally(rows: readonly CatchRow[]): Tally {
  const count = (...outcomes: readonly Outcome[]) =>
    rows.filter(({ outcome }) => outcomes.includes(outcome)).length;
  return {
    all: rows.length,
    right: count('caught', 'passed'),
    wrong: count('missed', 'mistaken'),
    open: count('open'),
    notRun: count('not run'),
  };
}

import { monotonicClock } from '../../../core/async/clock.ts';
import type { Progress } from '../../../core/async/progress.ts';
import { newSeed } from '../../../run/run-id.ts';
import type { CompareOptions } from '../compare-configurations.ts';
import { VerdictWithoutRuns } from '../diff/verdict-without-runs.ts';
import type { Margin } from '../plan/margin.ts';
import type { ReadyGate } from '../prepare/ready-gate.ts';
import { showProgress } from '../report/progress.ts';
import { type PrepareMutationOptions, prepareMutation } from './prepare.ts';
import type { ResolvedMutation } from './resolve.ts';
import type { MutationResult } from './result.ts';
import { addResult, readResults } from './results-file.ts';
import { resultWithoutRuns, runMutation } from './run.ts';
import { hasStoredVerdict } from './table.ts';

export interface PendingMutationsOptions extends CompareOptions {
  /** The results file. New results are appended to it. */
  readonly results: string;
  readonly pairs: number;
  readonly margin: Margin;
  /** The seed of each gate's first pair. By default, each gate gets a new one. */
  readonly seed: number | undefined;
  readonly budgetMs: number | undefined;
  readonly reports: string;
}

/**
 * Runs the mutations that have no stored verdict, one gate at a time. Each result is stored as soon
 * as its gate ends.
 */
export async function runPendingMutations(
  held: readonly ResolvedMutation[],
  { results, pairs, margin, seed, budgetMs, reports, ...run }: PendingMutationsOptions,
): Promise<void> {
  const { progress, signal } = run;
  const beganAt = monotonicClock.now();
  for (const one of pendingMutations(held, results)) {
    const leftMs = budgetMs === undefined ? undefined : budgetMs - (monotonicClock.now() - beganAt);
    if (leftMs !== undefined && leftMs <= 0) return;
    const { name } = one.mutation;
    const gate = { pairs, margin, reports, seed: seed ?? newSeed(), budgetMs: leftMs, run };
    const result = await measure(
      one,
      {
        ...gate,
        again: `blackstart gate --mutations --only ${name}`,
      },
      run,
    );
    // An interrupted gate has no result.
    signal.throwIfAborted();
    addResult(results, result);
    progress(`${name}: ${result.verdict}: ${result.because}`);
  }
}

async function measure(
  held: ResolvedMutation,
  options: PrepareMutationOptions,
  display: CompareOptions,
): Promise<MutationResult> {
  const { name } = held.mutation;
  let prepared: ReadyGate;
  try {
    prepared = prepareMutation(held, options);
  } catch (error) {
    if (!(error instanceof VerdictWithoutRuns)) throw error;
    return resultWithoutRuns(held, error, options.seed);
  }
  const progress: Progress = (activity, detail) => display.progress(`${name}: ${activity}`, detail);
  return runMutation(held, prepared, showProgress(prepared.outlook.plan, { ...display, progress }));
}

function pendingMutations(
  held: readonly ResolvedMutation[],
  results: string,
): readonly ResolvedMutation[] {
  const known = readResults(results);
  return held.filter((one) => !hasStoredVerdict(one, known));
}

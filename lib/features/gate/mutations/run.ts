import { cpus, totalmem } from 'node:os';
import { monotonicClock } from '../../../core/async/clock.ts';
import type { VerdictWithoutRuns } from '../diff/verdict-without-runs.ts';
import { type ExecuteOptions, executeGate } from '../execute.ts';
import { changedPhases } from '../plan/predicted-times.ts';
import type { ReadyGate } from '../prepare/ready-gate.ts';
import type { GatePreview } from '../report/report.ts';
import { refusal } from '../verdict/early-verdict.ts';
import type { GateJudgement } from '../verdict/judgement.ts';
import type { GateTrial } from '../verdict/trial.ts';
import type { ResolvedMutation } from './resolve.ts';
import type { MutationResult } from './result.ts';

/**
 * Runs the gate for a mutation, writes its reports, and returns the result. Mutations do not share
 * baseline runs: each baseline run is paired with a candidate run, so that both see the same host
 * conditions.
 */
export async function runMutation(
  { mutation, digest }: ResolvedMutation,
  ready: ReadyGate,
  { clock = monotonicClock, ...events }: ExecuteOptions = {},
): Promise<MutationResult> {
  const beganAt = clock.now();
  const { outlook } = ready;
  const { report } = await executeGate(ready, { clock, ...events });
  const { trials, judgement, endedBy, plan } = report;
  return {
    format: 'blackstart-mutation-result',
    version: 1,
    mutation: mutation.name,
    digest,
    startedAt: outlook.startedAt,
    durationMs: Math.round(clock.now() - beganAt),
    verdict: judgement.kind,
    because: judgement.because,
    against: [...failedMeasures(judgement, trials)],
    predicted: [...predictedSettings(outlook)],
    pairs: judgement.pairs,
    runs: trials.length,
    endedBy,
    seed: plan.seed,
    replay: judgement.evidence.map(({ trial }) => trial.replay),
    machine: thisMachine(),
  };
}

/** The result of a mutation that is decided without a run. */
export const resultWithoutRuns = (
  { mutation, digest }: ResolvedMutation,
  { verdict, message }: VerdictWithoutRuns,
  seed: number,
): MutationResult => ({
  format: 'blackstart-mutation-result',
  version: 1,
  mutation: mutation.name,
  digest,
  startedAt: new Date().toISOString(),
  durationMs: 0,
  verdict,
  because: message,
  against: [],
  predicted: [],
  pairs: 0,
  runs: 0,
  endedBy: 'sure',
  seed,
  replay: [],
  machine: thisMachine(),
});

/** Listed like a measure's name if the product rejects the candidate's files. */
export const DOES_NOT_START = 'does not start';

/**
 * The names of all measures that are evidence against a failed candidate; empty if it did not fail.
 * A gate stops at the first certain reason, but the same samples may show several.
 */
export function failedMeasures(
  judgement: Pick<GateJudgement, 'kind' | 'comparisons' | 'regressions' | 'rates'>,
  trials: readonly GateTrial[],
): readonly string[] {
  const { kind, comparisons, regressions, rates } = judgement;
  if (kind !== 'fail') return [];
  const isRefused = trials.some((one) => one.arm === 'candidate' && refusal(one, trials));
  const found = [
    ...(isRefused ? [DOES_NOT_START] : []),
    ...regressions.filter(({ isSure, isUrgent }) => isSure || isUrgent).map(({ about }) => about),
    ...comparisons
      .filter(({ verdict, leansWorse }) => verdict === 'worse' || leansWorse)
      .map(({ measure }) => measure.name),
    ...rates.flatMap(({ measure, verdict }) => (verdict === 'more often' ? [measure.name] : [])),
  ];
  return [...new Set(found)];
}

const thisMachine = (): string => `${cpus().length} CPUs, ${(totalmem() / 2 ** 30).toFixed(1)} GiB`;

/**
 * The settings that are predicted to have an effect. They are recorded for comparison, and never
 * affect the verdict.
 */
function predictedSettings({ durability, predictions }: GatePreview): ReadonlySet<string> {
  return new Set([
    ...durability.map(({ knob, before, after }) => `${knob} ${before.value} -> ${after.value}`),
    ...predictions.flatMap(changedPhases).map(({ knob }) => knob),
  ]);
}

import { cpus, totalmem } from 'node:os';
import { nodesDown } from '../../../judge/measures/availability/nodes-down.ts';
import type { VerdictWithoutRuns } from '../diff/verdict-without-runs.ts';
import { changedPhases } from '../plan/predicted-times.ts';
import type { GatePreview, GateReport } from '../report/report.ts';
import { refusal } from '../verdict/early-verdict.ts';
import { isDataLoss } from '../verdict/rehearsal/facts.ts';
import { isRollout } from '../verdict/rehearsal/results.ts';
import type { MutationResult } from './result.ts';
import type { DigestedMutation } from './table.ts';

/** The result of a mutation whose gate had runs. */
export function resultOf(
  { mutation, digest }: DigestedMutation,
  report: GateReport,
): MutationResult {
  const { trials, judgement, endedBy, plan } = report;
  return {
    format: 'blackstart-mutation-result',
    version: 1,
    mutation: mutation.name,
    digest,
    startedAt: report.startedAt,
    durationMs: report.durationMs,
    verdict: judgement.kind,
    because: judgement.because,
    against: [...failedMeasures(report)],
    predicted: [...predictedSettings(report)],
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
  { mutation, digest }: DigestedMutation,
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

/** Listed like a measure's name if the rehearsal of the release fails. */
export const ROLLOUT = 'rollout';

/**
 * The names of all measures that are evidence against a failed candidate; empty if it did not fail.
 * A gate stops at the first certain reason, but the same samples may show several.
 */
export function failedMeasures({
  judgement,
  trials,
  plan,
}: Pick<GateReport, 'judgement' | 'trials' | 'plan'>): readonly string[] {
  const { kind, comparisons, regressions, rates, evidence } = judgement;
  if (kind !== 'fail') return [];
  const isRefused = trials.some((one) => one.arm === 'candidate' && refusal(one, trials));
  const found = [
    ...(isRefused ? [DOES_NOT_START] : []),
    ...(evidence.some(({ trial }) => isRollout(trial, plan)) ? [ROLLOUT] : []),
    ...(evidence.some(({ trial }) => trial.unrecovered !== undefined) ? [nodesDown.name] : []),
    ...(evidence.some(({ trial }) => trial.rehearsal?.problems.some(isDataLoss))
      ? ['lost-writes']
      : []),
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

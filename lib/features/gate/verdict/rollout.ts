import { shortList } from '../../../core/text/short-list.ts';
import type { GatePlan, PlannedRollout } from '../plan/plan.ts';
import { bugHintOf, isHarnessError } from './early-verdict.ts';
import type { Conclusion, GateJudgement } from './judgement.ts';
import type { GateTrial } from './trial.ts';

/** What a rollout has shown. Its evidence is its run, if it had one. */
export interface RolloutResult extends Conclusion {
  readonly planned: PlannedRollout;
}

export const isRollout = ({ scenario }: GateTrial, { rollouts = [] }: GatePlan): boolean =>
  rollouts.some(({ name }) => name === scenario);

export const rolloutResults = (
  { rollouts = [] }: GatePlan,
  trials: readonly GateTrial[],
): readonly RolloutResult[] =>
  rollouts.map((planned) => {
    const trial = trials.find(({ scenario }) => scenario === planned.name);
    const evidence = trial === undefined ? [] : [{ trial, words: trial.because }];
    return { planned, evidence, ...resultOf(planned, trial) };
  });

function resultOf(
  { gap }: PlannedRollout,
  trial: GateTrial | undefined,
): Omit<Conclusion, 'evidence'> {
  const next = 'Inspect the run of the rollout, or repeat it with its command.';
  if (trial === undefined)
    return { kind: 'unknown', because: 'it was not run', next: 'Run the gate again.', ...gap };
  const { verdict, because, samples, assertions, unrecovered } = trial;
  if (isHarnessError(trial)) return { kind: 'error', because, next: bugHintOf(trial) ?? next };
  if (samples.length === 0)
    return { kind: 'unknown', because: `the baseline was not ready for it: ${because}`, next };
  if (verdict === 'fail') return { kind: 'fail', because, next };
  if (gap !== undefined) return { kind: 'unknown', ...gap };
  if (verdict !== 'pass' || unrecovered !== undefined)
    return { kind: 'unknown', because: unrecovered ?? because, next };
  const held = [...samples.flatMap((sample) => sample.assertions), ...assertions];
  const figures = held.map((one) => `${one.subject.workload}: ${one.because}`);
  return { kind: 'pass', because: figures.join('; '), next: '' };
}

/** A rollout that fails ends the gate. An inconclusive one rules out a pass, and the samples may still fail. */
export function withRollouts(
  judgement: GateJudgement,
  results: readonly RolloutResult[],
): GateJudgement {
  const first = (kind: Conclusion['kind']) => results.find((one) => one.kind === kind);
  const deciding =
    first('fail') ??
    (judgement.kind === 'fail' ? undefined : first('error')) ??
    (judgement.kind === 'pass' ? first('unknown') : undefined);
  if (deciding === undefined) {
    if (judgement.kind !== 'pass' || results.length === 0) return judgement;
    return { ...judgement, because: `${judgement.because}. ${effectOf(results)}` };
  }
  const { kind, because, next, evidence } = deciding;
  return {
    ...judgement,
    ...(kind !== 'unknown' && { isSure: true, needs: [] }),
    kind,
    because: `the rollout of the candidate on the running baseline: ${because}`,
    next,
    evidence,
  };
}

/** A rollout that has done little has shown little, so a pass says what it did. */
function effectOf(results: readonly RolloutResult[]): string {
  const runs = results.flatMap(({ evidence }) => evidence.map(({ trial }) => trial));
  if (runs.every(({ changedNothing }) => changedNothing))
    return 'Not shown: that the change reaches these machines, because its rollout changed nothing on any of them';
  const units = runs.flatMap(({ restarted = [] }) => restarted);
  return `The rollout passed, and restarted ${units.length === 0 ? 'no unit' : shortList(units)}`;
}

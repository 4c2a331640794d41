import { describeError } from '../../core/text/describe-error.ts';
import type { GateRun } from '../verdict/gate-run.ts';
import type { GateJudgement } from '../verdict/judgement.ts';
import { brokenRun } from './from-report.ts';

/** The reason of the verdict `error` after a signal. */
export const INTERRUPTED = 'the gate was interrupted, so it has no result for the change';

/** A run that has ended after the signal is no evidence. */
export function interruptedRun(run: GateRun, reason: unknown): GateRun {
  const { scenario, arm, pair, seed, variant, folder, replay } = run;
  const key = { scenario, arm, pair, seed, ...(variant && { variant }) };
  return { ...brokenRun(describeError(reason), key), folder, replay };
}

/** Keeps the comparisons so far, and concludes nothing from them. */
export const interruptedJudgement = (soFar: GateJudgement, reason: unknown): GateJudgement => ({
  ...soFar,
  kind: 'error',
  code: 'interrupted',
  because: INTERRUPTED,
  next: describeError(reason).hint,
  isSure: false,
  evidence: [],
  unshown: [],
  baselineFailures: [],
});

import { isLonger } from './plan/most-telling-first.ts';
import type { GateRuns } from './verdict/all-runs.ts';
import type { GateJudgement } from './verdict/gate-judgement.ts';
import { judgeGate } from './verdict/judge-gate.ts';
import { formatMargin } from './verdict/margin.ts';

/** Where nothing but scatter keeps runs from a pass, whoever waited for them is told what they do show. The verdict stays. */
export function withLesserClaim(judgement: GateJudgement, runs: GateRuns): GateJudgement {
  const { plan, predictions = [] } = runs;
  if (judgement.kind !== 'unknown' || predictions.some(isLonger)) return judgement;
  const margin = { ...plan.margin, scatter: true } as const;
  if (judgeGate({ ...runs, plan: { ...plan, margin } }).kind !== 'pass') return judgement;
  const less = `Or ask less: these runs pass with --margin ${formatMargin(margin)}, which lets a time be unsure by as much as the baseline’s own runs differ.`;
  return { ...judgement, next: `${judgement.next} ${less}` };
}

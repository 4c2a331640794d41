import { formatMs } from '../../../core/text/duration.ts';
import type { GatePlan } from '../plan/plan.ts';
import { rolloutResults } from '../verdict/rollout.ts';
import type { GateReport } from './report.ts';

/** One line for each rollout, before it has run. */
export const plannedRolloutLines = ({ rollouts = [] }: GatePlan): readonly string[] =>
  rollouts.map(({ name, limits, gap }) => {
    if (gap !== undefined) return `${name}: it cannot pass, because ${gap.because}`;
    const each = limits.map(({ workload, atMostMs }) => `${formatMs(atMostMs)} for ${workload}`);
    return `${name}: the candidate is first applied to the running baseline; the limit on each outage is ${each.join(', ')}`;
  });

/** The rollouts as gate.json has them. */
export const rolloutValues = ({ plan, trials }: GateReport) =>
  rolloutResults(plan, trials).map(({ planned: { name }, kind, because, evidence: [run] }) => ({
    name,
    verdict: kind,
    because,
    restarted: run?.trial.restarted ?? null,
    folder: run?.trial.folder ?? null,
  }));

/** One line for each rollout, with its result. */
export const rolloutLines = (report: GateReport): readonly string[] =>
  rolloutValues(report).map(({ name, verdict, because, restarted }) => {
    const units = restarted && `; restarted or stopped: ${restarted.join(', ') || 'nothing'}`;
    return `${name}: ${verdict}: ${because}${units ?? ''}`;
  });

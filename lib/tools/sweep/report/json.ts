import { sweepNames } from '../../../history/stored-names.ts';
import type { SweepPlan } from '../plan.ts';
import { describeCurve } from './format.ts';
import type { SweepReport } from './report.ts';

export const planJson = ({ runs, timer, ...plan }: SweepPlan): object => ({
  format: 'blackstart-sweep',
  version: 1,
  ...sweepNames.toStored(plan),
  timer: { ...timer, name: timer.name ?? null, tick: timer.tick ?? null },
  planned: runs.map(({ afterMs, seed }) => ({ afterMs, seed })),
});

/** A sweep as JSON (see docs/reference/formats.md). An unknown value is null, or has no point. */
export const sweepJson = ({ plan, runs, curves, verdict }: SweepReport): object => ({
  ...planJson(plan),
  verdict,
  runs: runs.map(({ findings: _, ...run }) => ({ ...run, moment: run.moment ?? null })),
  curves: curves.map((curve) => ({ ...curve, summary: describeCurve(curve, plan.timer) })),
});

import { type Clock, monotonicClock } from '../core/async/clock.ts';
import { describeAccepted } from './diff/summary.ts';
import type { ReadyGate } from './prepare/ready-gate.ts';
import type { GateReport } from './report/report.ts';
import { type GateFiles, writeGateReports } from './report/write.ts';
import { type GateEvents, type RunGateOptions, runGate } from './run/run-gate.ts';
import { exceededPredictions } from './verdict/exceeded-predictions.ts';

export interface ExecuteOptions extends GateEvents, Pick<RunGateOptions, 'goesOn'> {
  readonly clock?: Clock;
}

/** Runs a gate to its verdict, and writes its reports. */
export async function executeGate(
  { outlook, folder, run }: ReadyGate,
  { clock = monotonicClock, ...events }: ExecuteOptions = {},
): Promise<{ readonly report: GateReport; readonly files: GateFiles }> {
  const { plan, budgetMs, predictions } = outlook;
  const beganAt = clock.now();
  const result = await runGate({ plan, predictions, clock, budgetMs, run, ...events });
  const because = `${result.judgement.because}${describeAccepted(outlook.differences)}`;
  const judgement = { ...result.judgement, because };
  const report = {
    ...outlook,
    ...result,
    judgement,
    durationMs: Math.round(clock.now() - beganAt),
    surprises: exceededPredictions(
      predictions,
      result.trials.flatMap(({ samples }) => samples),
    ),
  };
  return { report, files: writeGateReports(report, folder) };
}

import { type Clock, monotonicClock } from '../core/clock.ts';
import { acceptedWords } from './differences/summary.ts';
import type { GateOutlook, GateReport } from './gate-report.ts';
import { type GateFiles, writeGateReports } from './report/write-gate-reports.ts';
import { type RunGateOptions, runGate } from './run/run-gate.ts';
import type { RunTrial } from './run/run-pair.ts';
import { surprisesIn } from './surprises.ts';

/** A gate before its first run. */
export interface ReadyGate {
  readonly outlook: GateOutlook;
  /** Its own, where its reports go. */
  readonly folder: string;
  readonly run: RunTrial;
}

export interface CarryOutOptions
  extends Pick<RunGateOptions, 'goesOn' | 'onTrial' | 'onSetAside' | 'onShortBudget'> {
  readonly clock?: Clock;
}

/** Runs a gate to its verdict, and writes its reports. */
export async function carryOutGate(
  { outlook, folder, run }: ReadyGate,
  { clock = monotonicClock, ...told }: CarryOutOptions = {},
): Promise<{ readonly report: GateReport; readonly files: GateFiles }> {
  const { plan, budgetMs, predictions } = outlook;
  const result = await runGate({ plan, predictions, clock, budgetMs, run, ...told });
  const because = `${result.judgement.because}${acceptedWords(outlook.differences)}`;
  const judgement = { ...result.judgement, because };
  const report = {
    ...outlook,
    ...result,
    judgement,
    surprises: surprisesIn(predictions, result.trials),
  };
  return { report, files: writeGateReports(report, folder) };
}

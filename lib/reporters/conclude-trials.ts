import type { Report } from '../core/report.ts';
import { exitCodes } from '../core/verdict.ts';
import { judgeTrials } from '../statistics/judge-trials.ts';

/** Tells what runs show together of the rates that they expect, and gives the exit code of all of them. */
export function concludeTrials(reports: readonly Report[], tell: (line: string) => void): number {
  const { kind, rates } = judgeTrials(reports);
  for (const rate of rates) tell(`${rate.kind} over all trials: ${rate.because}`);
  return exitCodes[kind];
}

import type { Report } from '../core/report.ts';
import { exitCodes } from '../core/verdict.ts';
import { judgeTrials } from '../statistics/judge-trials.ts';

/**
 * Prints the verdict of each assertion on a rate over all trials, and returns their common exit
 * code.
 */
export function concludeTrials(reports: readonly Report[], print: (line: string) => void): number {
  const { kind, rates } = judgeTrials(reports);
  for (const rate of rates) print(`${rate.kind} over all trials: ${rate.because}`);
  return exitCodes[kind];
}

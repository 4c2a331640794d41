import type { Progress } from '../core/progress.ts';
import { announceRun } from '../harness/announce-run.ts';
import type { RunOptions } from '../harness/run-scenario.ts';
import { type CarryOutOptions, carryOutGate, type ReadyGate } from './carry-out-gate.ts';
import type { GateReport } from './gate-report.ts';
import { orderOf } from './plan/plan.ts';
import type { PreparedGate } from './prepare-gate.ts';
import { setAsideWords, shortBudgetWords } from './report/words.ts';
import type { GateFiles } from './report/write-gate-reports.ts';
import { gateTrials } from './run/gate-trials.ts';
import type { TrialKey } from './run/trial.ts';

export interface CompareOptions
  extends Pick<RunOptions, 'suites' | 'confirm'>,
    Pick<CarryOutOptions, 'goesOn'> {
  readonly progress: Progress;
  /** Told what must stay in sight; `progress` where it is not given. */
  readonly warn?: (words: string) => void;
  /** Ends it before the next run. */
  readonly signal: AbortSignal;
}

/** Compares two configurations on real containers, and tells of every run. */
export async function compareConfigurations(
  prepared: PreparedGate | ReadyGate,
  options: CompareOptions,
): Promise<{ readonly report: GateReport; readonly files: GateFiles }> {
  const { outlook, folder } = prepared;
  const { progress, warn = progress, signal } = options;
  const run = 'run' in prepared ? prepared.run : gateTrials(prepared, options);
  let told = '';
  const { report, files } = await carryOutGate(
    {
      ...{ outlook, folder },
      run: (key, tellRoom) => {
        signal.throwIfAborted();
        progress(trialWords(key, outlook.plan.pairs));
        return run(key, tellRoom);
      },
    },
    {
      goesOn: options.goesOn,
      onTrial: ({ scenario, arm, verdict, because }, { kind, because: why, pairs }) => {
        progress(`${scenario}, ${arm}: ${verdict}: ${because}`);
        const soFar = `so far ${kind}: ${why}`;
        if (pairs > 0 && soFar !== told) progress(soFar);
        told = soFar;
      },
      onSetAside: (trial) => progress(setAsideWords(trial)),
      onShortBudget: (short) => warn(shortBudgetWords(short)),
    },
  );
  const { GITHUB_STEP_SUMMARY } = process.env;
  announceRun({ folder, files }, { env: { GITHUB_STEP_SUMMARY }, progress });
  return { report, files };
}

const trialWords = ({ pair, arm, scenario }: TrialKey, pairs: number): string =>
  `pair ${pair + 1} of ${pairs}, ${orderOf(pair).indexOf(arm) + 1} of 2: ${scenario}, ${arm}`;

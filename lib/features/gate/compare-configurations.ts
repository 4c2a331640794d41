import { join } from 'node:path';
import type { RunOptions } from '../../run/run-scenario.ts';
import { announceRun } from '../../run/store/announce.ts';
import { type ExecuteOptions, executeGate } from './execute.ts';
import type { PreparedGate } from './prepare/prepared-gate.ts';
import { type Display, showProgress } from './report/progress.ts';
import type { GateReport } from './report/report.ts';
import type { GateFiles } from './report/write.ts';
import { baselineStore } from './run/baseline-store.ts';
import { reusingBaseline } from './run/reuse-baseline.ts';
import { trialRunner } from './run/trial-runner.ts';

export interface CompareOptions
  extends Display,
    Pick<RunOptions, 'suites' | 'confirm'>,
    Pick<ExecuteOptions, 'goesOn'> {
  /** Aborts the runs. Each run cleans up after itself. */
  readonly signal: AbortSignal;
}

/** Compares two configurations on real containers, and shows the progress. */
export async function compareConfigurations(
  prepared: PreparedGate,
  options: CompareOptions,
): Promise<{ readonly report: GateReport; readonly files: GateFiles }> {
  const { preview, folder, provision } = prepared;
  const { progress, goesOn } = options;
  const store = baselineStore(join(folder, '..', 'baselines'));
  const run = reusingBaseline(trialRunner(prepared, options), store, preview.plan.margin);
  const { report, files } = await executeGate(prepared, {
    run,
    goesOn,
    provision: provision && ((arm, onUsage) => provision(arm, { ...options, onUsage })),
    ...showProgress(preview.plan, options),
  });
  const { GITHUB_STEP_SUMMARY } = process.env;
  announceRun({ folder, files }, { env: { GITHUB_STEP_SUMMARY }, progress });
  return { report, files };
}

import { join } from 'node:path';
import { announceRun } from '../harness/announce-run.ts';
import type { RunOptions } from '../harness/run-scenario.ts';
import { type ExecuteOptions, executeGate, type ReadyGate } from './carry-out-gate.ts';
import type { GateReport } from './gate-report.ts';
import type { PreparedGate } from './prepare-gate.ts';
import { type Display, showProgress } from './report/progress.ts';
import type { GateFiles } from './report/write-gate-reports.ts';
import { baselineStore } from './run/baseline-store.ts';
import { gateTrials } from './run/gate-trials.ts';
import { reusingBaseline } from './run/reuse-baseline.ts';

export interface CompareOptions
  extends Display,
    Pick<RunOptions, 'suites' | 'confirm'>,
    Pick<ExecuteOptions, 'goesOn'> {
  /** Aborts the runs. Each run cleans up after itself. */
  readonly signal: AbortSignal;
}

/** Compares two configurations on real containers, and shows the progress. */
export async function compareConfigurations(
  prepared: PreparedGate | ReadyGate,
  options: CompareOptions,
): Promise<{ readonly report: GateReport; readonly files: GateFiles }> {
  const { outlook, folder } = prepared;
  const { progress, goesOn } = options;
  const real = 'run' in prepared ? prepared.run : gateTrials(prepared, options);
  const store = baselineStore(join(folder, '..', 'baselines'));
  const run = reusingBaseline(real, store, outlook.plan.margin);
  const { report, files } = await executeGate(
    { outlook, folder, run },
    { goesOn, ...showProgress(outlook.plan, options) },
  );
  const { GITHUB_STEP_SUMMARY } = process.env;
  announceRun({ folder, files }, { env: { GITHUB_STEP_SUMMARY }, progress });
  return { report, files };
}

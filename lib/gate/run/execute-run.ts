import {
  periodicTimersFor,
  periodicTimersOf,
} from '../../configuration/predict/periodic-timers.ts';
import { monotonicClock } from '../../core/async/clock.ts';
import { withDetail } from '../../core/async/progress.ts';
import { withWaits } from '../../core/async/waits.ts';
import { storingResult } from '../../core/errors/write-errors.ts';
import type { Injection } from '../../model/scenario/schedule.ts';
import { type PreparedRun, prepareRun } from '../../run/prepare-run.ts';
import { recordRun, versionsOf } from '../../run/record-run.ts';
import { watchCapacity } from '../../run/recording/watch-capacity.ts';
import { reportRun } from '../../run/report-run.ts';
import type { RunOptions } from '../../run/run-scenario.ts';
import { namedScenarios } from '../../run/selection/from-arguments.ts';
import { savedScenarioPath, saveScenario } from '../../run/selection/save.ts';
import type { GateRun, RunKey } from '../verdict/gate-run.ts';
import { baselineStore, setUpOf } from './baseline-store.ts';
import { gateRunOf } from './from-report.ts';
import type { RunControl, RunRequest } from './run-control.ts';
import { sampledRunOf } from './sampled-run.ts';
import { samplerOf } from './sampler.ts';

/** Executes one run of a gate on real containers. */
export async function executeRun(
  { key, scenario: named, baselines, ...request }: RunRequest,
  control: RunControl,
  signal: AbortSignal,
): Promise<GateRun> {
  const [scenario] = await namedScenarios([named], request.suites);
  if (scenario === undefined) throw new RangeError(`${named} is not a scenario`);
  const options = { ...request, seed: key.seed, signal };
  using repeated = withWaits(monotonicClock, (activity, detail) =>
    control.onActivity(withDetail(activity, detail)),
  );
  const runOptions = { ...options, progress: repeated.progress };
  const prepared = await prepareRun(scenario, runOptions);
  const setUp = setUpOf(prepared, versionsOf(prepared));
  const execute = control.repeats ? takeSamples : followSchedule;
  const run = await execute(prepared, { key, control }, runOptions);
  if (baselines !== undefined && run.rehearsal === undefined)
    baselineStore(baselines).write(run, setUp, scenario.schedule.length);
  return run;
}

interface ControlledRun {
  readonly key: RunKey;
  readonly control: RunControl;
}

async function followSchedule(
  prepared: PreparedRun,
  { key, control }: ControlledRun,
  options: RunOptions,
): Promise<GateRun> {
  const watch = () => watchCapacity(prepared.wanted.topology, control);
  const recorded = await recordRun(prepared, { ...options, watch });
  const { report, folder } = await reportRun(recorded, options);
  return gateRunOf(report, key, folder);
}

async function takeSamples(
  prepared: PreparedRun,
  { key, control }: ControlledRun,
  options: RunOptions,
): Promise<GateRun> {
  const { topology } = prepared.scenario;
  const timersOf = (injection: Injection) =>
    injection.tick === undefined
      ? periodicTimersFor(injection, topology)
      : periodicTimersOf(topology);
  const { scenario, watch, driver, taken } = samplerOf(prepared.scenario, {
    key,
    control,
    timersOf,
  });
  const recorded = await recordRun(
    { ...prepared, scenario },
    {
      ...options,
      driver: () => driver,
      watch: (header) => {
        const watchers = [watch(header), watchCapacity(topology, control)];
        return {
          record: (event) => {
            for (const watcher of watchers) watcher.record(event);
          },
        };
      },
    },
  );
  const { report, folder } = await reportRun(recorded, options);
  if (taken.length > 0) {
    // `replay` and `advise` match the faults of this file with those of the history.
    const schedule = taken.map(({ injection }) => injection);
    const asRun = { ...prepared.wanted, schedule, expect: report.history.header.expect };
    storingResult(() =>
      saveScenario(savedScenarioPath(folder), asRun, ['The faults as the gate injected them.']),
    );
  }
  return sampledRunOf(report, { key, folder, samples: taken.map(({ sample }) => sample) });
}

import {
  periodicTimersFor,
  periodicTimersOf,
} from '../../../configuration/predict/periodic-timers.ts';
import { monotonicClock } from '../../../core/async/clock.ts';
import { withDetail } from '../../../core/async/progress.ts';
import { withWaits } from '../../../core/async/waits.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Injection } from '../../../core/model/schedule.ts';
import { prepareRun } from '../../../run/prepare-run.ts';
import { recordRun } from '../../../run/record-run.ts';
import { watchCapacity } from '../../../run/recording/watch-capacity.ts';
import { reportRun } from '../../../run/report-run.ts';
import { type RunOptions, runScenario } from '../../../run/run-scenario.ts';
import { namedScenarios } from '../../../run/selection/from-arguments.ts';
import { savedScenarioPath, saveScenario } from '../../../run/selection/save.ts';
import type { GateTrial, TrialKey } from '../verdict/trial.ts';
import { sampledTrialOf } from './sampled-trial.ts';
import { samplerOf } from './sampler.ts';
import { gateTrialOf } from './trial.ts';
import type { TrialControl } from './trial-control.ts';
import type { TrialRequest } from './trial-messages.ts';

/** Executes one run of a gate on real containers. */
export async function executeTrial(
  { key, scenario: named, suites, profile, config, versions, reports }: TrialRequest,
  control: TrialControl,
  signal: AbortSignal,
): Promise<GateTrial> {
  const [scenario] = await namedScenarios([named], suites);
  if (scenario === undefined) throw new RangeError(`${named} is not a scenario`);
  const options = { seed: key.seed, suites, profile, config, versions, reports, signal };
  using repeated = withWaits(monotonicClock, (activity, detail) =>
    control.onActivity(withDetail(activity, detail)),
  );
  const runOptions = { ...options, progress: repeated.progress };
  if (control.repeats) return await takeSamples(scenario, { key, control }, runOptions);
  const watch = () => watchCapacity(scenario.topology, control);
  const { report, folder } = await runScenario(scenario, { ...runOptions, watch });
  return gateTrialOf(report, key, folder);
}

async function takeSamples(
  wanted: Scenario,
  { key, control }: { readonly key: TrialKey; readonly control: TrialControl },
  options: RunOptions,
): Promise<GateTrial> {
  const prepared = await prepareRun(wanted, options);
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
  const folder = await recordRun(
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
  const { report } = await reportRun(folder, options);
  if (taken.length > 0) {
    // `replay` and `advise` match the faults of this file with those of the history.
    const schedule = taken.map(({ injection }) => injection);
    const asRun = { ...prepared.wanted, schedule, expect: report.history.header.expect };
    saveScenario(savedScenarioPath(folder), asRun, ['The faults as the gate injected them.']);
  }
  return sampledTrialOf(report, { key, folder, samples: taken.map(({ sample }) => sample) });
}

import type { Scenario } from '../../core/scenario.ts';
import type { Injection } from '../../core/schedule.ts';
import { savedScenarioPath, saveScenario } from '../../harness/keep-scenario.ts';
import { namedScenarios } from '../../harness/named-scenarios.ts';
import { prepareRun } from '../../harness/prepare-run.ts';
import { recordRun } from '../../harness/record-run.ts';
import { reportRun } from '../../harness/report-run.ts';
import { type RunOptions, runScenario } from '../../harness/run-scenario.ts';
import { watchCapacity } from '../../harness/watch-room.ts';
import { periodicTimersFor, periodicTimersOf } from '../../predictions/rhythms-of.ts';
import type { TrialControl } from './guide.ts';
import { sampledTrialOf } from './sampled-trial.ts';
import { samplerOf } from './sampler.ts';
import { type GateTrial, gateTrialOf, type TrialKey } from './trial.ts';
import type { TrialRequest } from './trial-order.ts';

/** Executes one run of a gate on real containers. */
export async function executeTrial(
  { key, scenario: named, suites, profile, config, reports }: TrialRequest,
  guide: TrialControl,
  signal: AbortSignal,
): Promise<GateTrial> {
  const [scenario] = await namedScenarios([named], suites);
  if (scenario === undefined) throw new RangeError(`${named} is not a scenario`);
  const options = { seed: key.seed, suites, profile, config, reports, signal };
  const runOptions = { ...options, progress: (activity: string) => guide.onActivity(activity) };
  if (guide.repeats) return takeSamples(scenario, { key, guide }, runOptions);
  const watch = () => watchCapacity(scenario.topology, guide.onRoom);
  const { report, folder } = await runScenario(scenario, { ...runOptions, watch });
  return gateTrialOf(report, key, folder);
}

async function takeSamples(
  wanted: Scenario,
  { key, guide }: { readonly key: TrialKey; readonly guide: TrialControl },
  options: RunOptions,
): Promise<GateTrial> {
  const prepared = await prepareRun(wanted, options);
  const { topology } = prepared.scenario;
  const timersOf = (injection: Injection) =>
    injection.tick === undefined
      ? periodicTimersFor(injection, topology)
      : periodicTimersOf(topology);
  const { scenario, watch, inject, taken } = samplerOf(prepared.scenario, { key, guide, timersOf });
  const folder = await recordRun(
    { ...prepared, scenario },
    {
      ...{ ...options, inject },
      watch: (header) => {
        const watchers = [watch(header), watchCapacity(topology, guide.onRoom)];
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
    const schedule = taken.map(({ blow }) => blow);
    const asRun = { ...wanted, schedule, expect: report.history.header.expect };
    saveScenario(savedScenarioPath(folder), asRun, ['The faults as the gate injected them.']);
  }
  return sampledTrialOf(report, { key, folder, samples: taken.map(({ sample }) => sample) });
}

import type { Scenario } from '../../core/scenario.ts';
import type { Blow } from '../../core/schedule.ts';
import { keepScenario, keptScenario } from '../../harness/keep-scenario.ts';
import { namedScenarios } from '../../harness/named-scenarios.ts';
import { prepareRun } from '../../harness/prepare-run.ts';
import { recordRun } from '../../harness/record-run.ts';
import { reportRun } from '../../harness/report-run.ts';
import { type RunOptions, runScenario } from '../../harness/run-scenario.ts';
import { watchRoom } from '../../harness/watch-room.ts';
import { rhythmsMetBy, rhythmsOf } from '../../predictions/rhythms-of.ts';
import type { Guide } from './guide.ts';
import { sampledTrialOf } from './sampled-trial.ts';
import { samplerOf } from './sampler.ts';
import { type GateTrial, gateTrialOf, type TrialKey } from './trial.ts';
import type { TrialOrder } from './trial-order.ts';

/** Executes one run of a gate on real containers. */
export async function obeyOrder(
  { key, scenario: named, suites, profile, config, reports }: TrialOrder,
  guide: Guide,
  signal: AbortSignal,
): Promise<GateTrial> {
  const [scenario] = await namedScenarios([named], suites);
  if (scenario === undefined) throw new RangeError(`${named} is not a scenario`);
  const options = { seed: key.seed, suites, profile, config, reports, signal };
  const told = { ...options, progress: (activity: string) => guide.onActivity(activity) };
  if (guide.repeats) return takeSamples(scenario, { key, guide }, told);
  const watch = () => watchRoom(scenario.topology, guide.onRoom);
  const { report, folder } = await runScenario(scenario, { ...told, watch });
  return gateTrialOf(report, key, folder);
}

async function takeSamples(
  wanted: Scenario,
  { key, guide }: { readonly key: TrialKey; readonly guide: Guide },
  options: RunOptions,
): Promise<GateTrial> {
  const prepared = await prepareRun(wanted, options);
  const { topology } = prepared.scenario;
  const timersOf = (blow: Blow) =>
    blow.tick === undefined ? rhythmsMetBy(blow, topology) : rhythmsOf(topology);
  const { scenario, watch, inject, taken } = samplerOf(prepared.scenario, { key, guide, timersOf });
  const folder = await recordRun(
    { ...prepared, scenario },
    {
      ...{ ...options, inject },
      watch: (header) => {
        const watchers = [watch(header), watchRoom(topology, guide.onRoom)];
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
    keepScenario(keptScenario(folder), asRun, ['The faults as the gate injected them.']);
  }
  return sampledTrialOf(report, { key, folder, samples: taken.map(({ sample }) => sample) });
}

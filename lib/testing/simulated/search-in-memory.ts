import { seconds } from '../../core/text/duration.ts';
import {
  between,
  cuttingPower,
  degrading,
  group,
  isolating,
  killing,
  oneMachine,
  pausing,
  stopping,
  withRole,
} from '../../faults/moves.ts';
import { twoPrimaries } from '../../judge/measures/assertions.ts';
import { measures } from '../../judge/measures/index.ts';
import { type Report, reportOf } from '../../judge/verdict/report.ts';
import type { SurvivalPromise } from '../../model/product/survival-promise.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { all } from '../../model/scenario/target.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import type { Job, Outcome } from '../../run/run-many.ts';
import { type Exploration, type ExploreOptions, explore } from '../../tools/search/explore.ts';
import { set } from '../../workloads/set.ts';
import { type MemoryRunOptions, runInMemory } from './run-in-memory.ts';
import { healthySettings, ToyCluster } from './toy-cluster.ts';
import { toyTopology } from './toy-system.ts';
import { virtualClock } from './virtual-clock.ts';

/** The guarantee of a simulated cluster. */
export function toyPromise(nodes = 3): SurvivalPromise {
  const names = Array.from({ length: nodes }, (_, index) => `toy-${index + 1}`);
  return promiseOf(toyTopology(new ToyCluster(names, virtualClock(), healthySettings)));
}

const promiseOf = (topology: Topology): SurvivalPromise => ({
  topology,
  workloads: [set({ on: 'toy', ratePerSecond: 25, readEvery: 0 })],
  machines: topology.machines.map(({ name }) => name),
  atOnce: Math.ceil(topology.machines.length / 2) - 1,
  moves: [
    killing(oneMachine, between(1, 6)),
    stopping(oneMachine, between(1, 6)),
    pausing(oneMachine, between(1, 6)),
    cuttingPower(oneMachine, between(1, 6)),
    isolating(oneMachine, between(1, 6)),
    degrading(oneMachine, between(2, 6)),
    killing(withRole('primary'), between(1, 6)),
    cuttingPower(group(all()), between(1, 3)),
  ],
  expect: [twoPrimaries.never],
  timing: { recoverWithinMs: seconds(20) },
  without: [],
});

/** What is wrong with the simulated cluster. */
export type Flaws = Pick<MemoryRunOptions, 'dials' | 'defect'>;

export async function reportInMemory(
  { workloads, schedule, expect, timing, waivers }: Scenario,
  seed: number,
  flaws: Flaws,
): Promise<Report> {
  const { history } = await runInMemory({
    ...flaws,
    workloads,
    schedule,
    expect,
    seed,
    timing,
    waivers,
    recordsRenames: true,
  });
  return reportOf(history, measures);
}

/** Stands in for `runMany`. */
export const inTurn = (reportFor: (scenario: Scenario, seed: number) => Promise<Report>) =>
  async function* <J extends Job>(
    jobs: Iterable<J>,
  ): AsyncGenerator<Outcome<J, { readonly report: Report }>> {
    for (const job of jobs) {
      yield await reportFor(job.scenario, job.seed ?? Number.NaN).then(
        (report) => ({ job, report }),
        (error: unknown) => ({ job, error }),
      );
    }
  };

/** A search of the simulated cluster with a budget of so many runs. On its clock, each run takes 1 ms. */
export function searchInMemory(
  flaws: Flaws,
  {
    runs,
    ...options
  }: { readonly runs: number } & Pick<ExploreOptions, 'seed'> & Partial<ExploreOptions>,
): Promise<Exploration> {
  let ended = 0;
  return explore({
    promise: toyPromise(),
    forMs: runs,
    clock: { ...virtualClock(), now: () => ended },
    run: inTurn((scenario, seed) => {
      ended += 1;
      return reportInMemory(scenario, seed, flaws);
    }),
    ...options,
  });
}

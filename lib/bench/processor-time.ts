import { defaultLoad } from '../by-hand/usual-load.ts';
import { monotonicClock } from '../core/clock.ts';
import type { Platform } from '../core/platform.ts';
import { type Progress, silent } from '../core/progress.ts';
import type { Scenario } from '../core/scenario.ts';
import { helperRun } from '../engine/labels.ts';
import type { Ready } from '../engine/set-up.ts';
import { faults } from '../faults/index.ts';
import { runPhases } from '../run/conductor.ts';
import type { InteractiveDriver } from '../run/stage.ts';
import { parseScenario, parseTopology } from '../scenarios/in-words.ts';
import type { Named } from '../scenarios/named.ts';
import { cpuShares, type Shares } from './processor-shares.ts';

/** The CPU usage of a formed cluster by service, and of the harness. */
export interface CpuTime {
  readonly topology: string;
  /** Without load, but polled as in a run. */
  readonly idle: Shares;
  readonly underLoad: Shares;
}

export interface CpuTimeOptions {
  readonly docker: Ready['docker'];
  readonly platform: Platform;
  readonly topology: Named;
  readonly note: Progress;
}

/**
 * The poll interval of the control plane suites, used for all topologies. The cost of polling
 * depends on it.
 */
const OBSERVE_EVERY_MS = 250;
const MEASURED_MS = 15_000;
/** The wait after the load has ended, so that background work can finish. */
const QUIET_AFTER_MS = 10_000;
export const MEASURING_MS = MEASURED_MS + QUIET_AFTER_MS + MEASURED_MS;

/** Forms a cluster, and measures it under its usual load and then idle. */
export async function cpuTime(options: CpuTimeOptions): Promise<CpuTime> {
  const { docker, platform, topology, note } = options;
  const { name } = parseTopology(topology);
  const { run } = helperRun('bench');
  const measured = Promise.withResolvers<CpuTime>();
  const enough = new AbortController();
  const act: InteractiveDriver = async ({ steady, loading }) => {
    // Continues anyway: the CPU usage is most interesting in this case.
    if (!steady.steady) note(`${name} is not steady: ${steady.detail}`);
    const underLoad = await cpuShares(docker, run, MEASURED_MS);
    for (const { workload } of [...loading.operators]) await loading.end(workload);
    await monotonicClock.sleep(QUIET_AFTER_MS);
    const idle = await cpuShares(docker, run, MEASURED_MS);
    measured.resolve({ topology: name, idle, underLoad });
    // The final data checks are not needed.
    enough.abort();
    return 0;
  };
  const { signal } = enough;
  await runPhases(underUsualLoad(topology), {
    ...{ run, seed: 1, platform, faults, act, signal, needs: new Set() },
    recorder: { record: () => undefined },
    progress: silent,
  }).catch((error: unknown) => {
    if (!signal.aborted) throw error;
  });
  return await measured.promise;
}

function underUsualLoad(topology: Named): Scenario {
  const { scenario } = parseScenario({
    ...{ name: 'bench', title: 'No fault is injected', topology },
    ...{ workloads: defaultLoad(parseTopology(topology)), schedule: [], expect: [] },
  });
  const timing = { ...scenario.timing, observeEveryMs: OBSERVE_EVERY_MS, steadyWithinMs: 120_000 };
  return { ...scenario, timing };
}

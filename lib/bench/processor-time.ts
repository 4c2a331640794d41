import { usualLoad } from '../by-hand/usual-load.ts';
import { monotonicClock } from '../core/clock.ts';
import type { Platform } from '../core/platform.ts';
import { type Progress, silent } from '../core/progress.ts';
import type { Scenario } from '../core/scenario.ts';
import { helperRun } from '../engine/labels.ts';
import type { Ready } from '../engine/set-up.ts';
import { faults } from '../faults/index.ts';
import { conduct } from '../run/conductor.ts';
import type { Act } from '../run/stage.ts';
import { scenarioInWords, topologyInWords } from '../scenarios/in-words.ts';
import type { Named } from '../scenarios/named.ts';
import { processorShares, type Shares } from './processor-shares.ts';

/** The CPU usage of a formed cluster by service, and of the harness. */
export interface ProcessorTime {
  readonly topology: string;
  /** Without load, but polled as in a run. */
  readonly idle: Shares;
  readonly underLoad: Shares;
}

export interface ProcessorTimeOptions {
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
export async function processorTime(options: ProcessorTimeOptions): Promise<ProcessorTime> {
  const { docker, platform, topology, note } = options;
  const { name } = topologyInWords(topology);
  const { run } = helperRun('bench');
  const measured = Promise.withResolvers<ProcessorTime>();
  const enough = new AbortController();
  const act: Act = async ({ steady, loading }) => {
    // Continues anyway: the CPU usage is most interesting in this case.
    if (!steady.steady) note(`${name} is not steady: ${steady.detail}`);
    const underLoad = await processorShares(docker, run, MEASURED_MS);
    for (const { workload } of [...loading.operators]) await loading.end(workload);
    await monotonicClock.sleep(QUIET_AFTER_MS);
    const idle = await processorShares(docker, run, MEASURED_MS);
    measured.resolve({ topology: name, idle, underLoad });
    // The final data checks are not needed.
    enough.abort();
    return 0;
  };
  const { signal } = enough;
  await conduct(underUsualLoad(topology), {
    ...{ run, seed: 1, platform, faults, act, signal, needs: new Set() },
    recorder: { record: () => undefined },
    progress: silent,
  }).catch((error: unknown) => {
    if (!signal.aborted) throw error;
  });
  return await measured.promise;
}

function underUsualLoad(topology: Named): Scenario {
  const { scenario } = scenarioInWords({
    ...{ name: 'bench', title: 'No fault is injected', topology },
    ...{ workloads: usualLoad(topologyInWords(topology)), schedule: [], expect: [] },
  });
  const timing = { ...scenario.timing, observeEveryMs: OBSERVE_EVERY_MS, steadyWithinMs: 120_000 };
  return { ...scenario, timing };
}

import { monotonicClock } from '../../../core/async/clock.ts';
import type { CpuUse } from '../../../core/history/format/run-events.ts';
import { cpuTimeOf } from './container-cpu.ts';
import { cpuTimes, TICK_MS } from './cpu-times.ts';

/**
 * Watches the CPU usage on this host. Each call reports the interval since the last call, or null
 * if that is too short or the kernel reports nothing. `containers` are those of the run, by id.
 */
export function watchCpus(containers: ReadonlyMap<string, string>): () => CpuUse | null {
  let before = sample(containers);
  return () => {
    const after = sample(containers);
    const use = useBetween(before, after, containers);
    before = after;
    return use;
  };
}

/** The cumulative CPU times at one point in time, all in ms. */
export interface CpuSample {
  readonly at: number;
  /** The number of CPUs of this host; 0 if the kernel does not report it. */
  readonly count: number;
  /** Used by all processes. */
  readonly busy: number;
  readonly harness: number;
  /** Used by each running container, by id. */
  readonly containers: ReadonlyMap<string, number>;
}

function sample(containers: ReadonlyMap<string, string>): CpuSample {
  const { user, system } = process.cpuUsage();
  const host = cpuTimes();
  return {
    at: monotonicClock.now(),
    count: host?.cpuCount ?? 0,
    busy: (host?.busy ?? 0) * TICK_MS,
    harness: (user + system) / 1e3,
    containers: new Map(
      [...containers.keys()].flatMap((id) => {
        const used = cpuTimeOf(id);
        return used === undefined ? [] : [[id, used] as const];
      }),
    ),
  };
}

/**
 * The CPU usage between two samples. The cgroup of a restarted container counts from 0 again.
 * Returns null if no cgroup of the run is found, because its services' usage would be attributed to
 * other programs.
 */
export function useBetween(
  before: CpuSample,
  after: CpuSample,
  names: ReadonlyMap<string, string>,
): CpuUse | null {
  const overMs = after.at - before.at;
  const isBlind = names.size > 0 && after.containers.size === 0;
  if (overMs <= 0 || after.count === 0 || isBlind) return null;
  const percent = (ms: number) => Math.max(0, Math.round((ms / overMs) * 1_000) / 10);
  const services = [...after.containers].map(([id, used]) => {
    const earlier = before.containers.get(id) ?? 0;
    return [names.get(id) ?? id, percent(used < earlier ? used : used - earlier)] as const;
  });
  return {
    count: after.count,
    busyPercent: percent(after.busy - before.busy),
    harnessPercent: percent(after.harness - before.harness),
    servicesPercent: Object.fromEntries(services.filter(([, taken]) => taken > 0)),
  };
}

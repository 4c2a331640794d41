import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { Vitals } from '../../../core/model/platform.ts';
import { type CpuTimes, cpuTimes } from './cpu-times.ts';
import { watchCpus } from './cpu-usage.ts';
import { readIfThere } from './read-if-there.ts';

/**
 * Watches the load of this process and its host. Each call reports the interval since the last
 * call. `containers` has the names of the run's containers by id, and may grow.
 */
export function watchVitals(containers: ReadonlyMap<string, string> = new Map()): () => Vitals {
  const delay = monitorEventLoopDelay({ resolution: 5 });
  delay.enable();
  let cpu = cpuTimes();
  let thread = threadTimes();
  const cpus = watchCpus(containers);
  return () => {
    const loopDelayMaxMs = Math.round(delay.max / 1e4) / 100;
    delay.reset();
    const before = cpu;
    cpu = cpuTimes();
    const threadBefore = thread;
    thread = threadTimes();
    return {
      loopDelayMaxMs,
      cpuStealPercent: stealBetween(before, cpu),
      cpuPressurePercent: pressure(),
      computedMs: msBetween(threadBefore?.computed, thread?.computed),
      waitedMs: msBetween(threadBefore?.waited, thread?.waited),
      cpuUse: cpus(),
    };
  };
}

function stealBetween(before: CpuTimes | undefined, after: CpuTimes | undefined): number | null {
  if (before === undefined || after === undefined || after.total === before.total) return null;
  const share = (after.steal - before.steal) / (after.total - before.total);
  return Math.round(share * 1_000) / 10;
}

interface ThreadTimes {
  readonly computed: number;
  readonly waited: number;
}

/**
 * The main thread's time on a CPU and waiting for one, in ns (sched-stats in the kernel's
 * documentation).
 */
function threadTimes(): ThreadTimes | undefined {
  const [computed, waited] = readIfThere('/proc/self/schedstat')?.split(' ').map(Number) ?? [];
  return computed === undefined || waited === undefined ? undefined : { computed, waited };
}

const msBetween = (before: number | undefined, after: number | undefined): number | null =>
  before === undefined || after === undefined ? null : Math.round((after - before) / 1e4) / 100;

/** Share of the last 10 s in which some task waited for a CPU. */
export function pressure(): number | null {
  const average = readIfThere('/proc/pressure/cpu')?.match(/^some avg10=([\d.]+)/)?.[1];
  return average === undefined ? null : Number(average);
}

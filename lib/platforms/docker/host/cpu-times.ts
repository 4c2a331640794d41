import { sum } from '../../../core/lists.ts';
import { readIfThere } from './read-if-there.ts';

/** The time of all CPUs of this host since boot, in ticks of 10 ms. */
export interface CpuTimes {
  readonly cpuCount: number;
  readonly total: number;
  /** Time spent in programs or in the kernel. */
  readonly busy: number;
  readonly steal: number;
}

/**
 * Reads /proc/stat (user nice system idle iowait irq softirq steal); undefined if it is missing.
 */
export function cpuTimes(): CpuTimes | undefined {
  const text = readIfThere('/proc/stat');
  const numbers = text?.split('\n')[0]?.trim().split(/\s+/).slice(1, 9).map(Number);
  if (text === undefined || numbers === undefined) return undefined;
  const total = sum(numbers);
  const [, , , idle = 0, iowait = 0, , , steal = 0] = numbers;
  const cpus = text.match(/^cpu\d/gm)?.length ?? 1;
  return { cpuCount: cpus, total, busy: total - idle - iowait - steal, steal };
}

/** USER_HZ is 100 on every architecture that Docker runs on. */
export const TICK_MS = 10;

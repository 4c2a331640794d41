import { monotonicClock } from '../../lib/core/async/clock.ts';
import { median } from '../../lib/core/lists.ts';

export interface Timing {
  readonly medianMs: number;
  /** By nearest rank: with fewer than twenty samples it is the maximum. */
  readonly p95Ms: number;
  readonly minMs: number;
  readonly maxMs: number;
  readonly repeats: number;
}

/** Runs `work` several times in sequence, and summarises the times that it returns. */
export async function timed(repeats: number, work: () => Promise<number>): Promise<Timing> {
  const times: number[] = [];
  for (let round = 0; round < repeats; round += 1) times.push(await work());
  return timingOf(times);
}

export function timingOf(times: readonly number[]): Timing {
  const sorted = times.toSorted((one, other) => one - other);
  return {
    medianMs: median(sorted, Number.NaN),
    p95Ms: sorted[Math.ceil(sorted.length * 0.95) - 1] ?? Number.NaN,
    minMs: sorted[0] ?? Number.NaN,
    maxMs: sorted.at(-1) ?? Number.NaN,
    repeats: sorted.length,
  };
}

/** How long a piece of work takes, ms. */
export async function elapsed(work: () => Promise<unknown>): Promise<number> {
  const startedAt = monotonicClock.now();
  await work();
  return monotonicClock.now() - startedAt;
}

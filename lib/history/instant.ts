import type { Clock } from '../core/async/clock.ts';

/** The time of an event, with its uncertainty. */
export interface Instant {
  /** Clock time, ms. */
  readonly at: number;
  /** It happened within this much of `at`. */
  readonly uncertaintyMs: number;
  /**
   * When it was requested, if it may have begun that early. A process dies before its death is
   * observed.
   */
  readonly orderedAt?: number;
}

/** Something that happened between two clock times. */
export const between = (from: number, to: number): Instant => ({
  at: (from + to) / 2,
  uncertaintyMs: (to - from) / 2,
});

/** Something that another process has stamped with the wall time, at most `lateMs` after it happened. */
export function atWallTime(wallMs: number, clock: Clock, lateMs = 0): Instant {
  const at = clock.now() - Math.max(0, clock.wallTime() - wallMs);
  // The wall time here has whole milliseconds.
  return between(at - lateMs - 1, at + 1);
}

/** Combines related instants into the earliest one, with an uncertainty that covers them all. */
export function firstInstant(instants: readonly Instant[]): Instant {
  const from = Math.min(...instants.map(({ at, uncertaintyMs }) => at - uncertaintyMs));
  const to = Math.max(...instants.map(({ at, uncertaintyMs }) => at + uncertaintyMs));
  const at = Math.min(...instants.map((instant) => instant.at));
  return { at, uncertaintyMs: Math.max(at - from, to - at) };
}

/** Reports every tick until it is disposed. Disposal waits until all ticks are reported. */
export type TickSource = (
  onTick: (tick: Instant) => void,
  clock: Clock,
) => Promise<AsyncDisposable>;

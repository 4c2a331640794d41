import { z } from 'zod';
import { duration } from '../../core/schema/duration.ts';
import { formatMs } from '../../core/text/duration.ts';
import type { FaultSpec } from './fault.ts';
import type { AwaitedEvent, NodeEvent } from './node-event.ts';
import type { Target } from './target.ts';

export type { AwaitedEvent, NodeEvent };

/** When a fault is injected: at a fixed time, after recovery, or after the previous entry. */
export type When =
  /** The time after the start of the chaos phase, in ms. */
  | { readonly atMs: number }
  /**
   * Once all earlier faults are healed and the cluster has recovered. The fault is not injected if
   * that takes longer than this, in ms.
   */
  | { readonly recoveredWithinMs: number }
  /**
   * This many ms after the previous entry has ended, or with `withPrevious` after it has begun. It is skipped if that
   * one failed. The wait for an event begins with the healing of a previous fault, so that it sees the whole restart.
   */
  | { readonly afterPreviousMs: number; readonly withPrevious?: true };

/** A scheduled fault: when it is injected, its kind, and its target. */
export interface Injection {
  readonly when: When;
  /**
   * The maximum seeded random delay, in ms. It keeps faults from always hitting the same phase of
   * the system's timers.
   */
  readonly jitterMs: number;
  readonly tick?: AfterTick;
  readonly event?: AwaitedEvent;
  /** Heals the fault as soon as clients are served again, or the next write step has ended. Its duration is then a limit. */
  readonly until?: 'served' | 'written';
  readonly repeat?: Repeat;
  readonly fault: FaultSpec;
  readonly target: Target;
}

/** Injects a fault several times into the same machines, as with a flapping link. */
export interface Repeat {
  /** How often it is injected in all. */
  readonly times: number;
  /** The time from each heal to the next injection, in ms. */
  readonly upFor: number;
}

/** Makes a fault that is due wait for a tick of this timer, and then for `afterMs`. */
export interface AfterTick {
  readonly of: string;
  readonly afterMs: number;
}

interface TimingOptions {
  readonly event?: AwaitedEvent | undefined;
  readonly jitterMs?: number;
  readonly tick?: AfterTick | undefined;
  readonly until?: Injection['until'] | undefined;
  readonly repeat?: Repeat | undefined;
}

/** Schedules a fault at a time of the chaos phase, in ms, regardless of earlier faults. */
export const at = (
  atMs: number,
  fault: FaultSpec,
  target: Target,
  timing: TimingOptions = {},
): Injection => scheduled({ atMs }, fault, target, timing);

/**
 * Schedules a fault for when the cluster has recovered: all earlier faults are healed, and for one
 * stability window all operations succeeded with full redundancy. Its effect can then be measured
 * in isolation. If that takes longer than `withinMs` (default 60 s), the fault is not injected and
 * the run cannot pass.
 */
export const afterRecovery = (
  fault: FaultSpec,
  target: Target,
  { withinMs = 60_000, ...timing }: TimingOptions & { readonly withinMs?: number } = {},
): Injection => scheduled({ recoveredWithinMs: withinMs }, fault, target, timing);

/**
 * Schedules a step or a fault for when the previous entry has ended: the step is done, or the fault
 * is healed. It is skipped if a step before it in the chain has failed.
 */
export const afterPrevious = (
  fault: FaultSpec,
  target: Target,
  { delayMs = 0, jitterMs = 0, ...timing }: TimingOptions & { readonly delayMs?: number } = {},
): Injection => scheduled({ afterPreviousMs: delayMs }, fault, target, { jitterMs, ...timing });

/** Schedules a fault for when the previous entry begins. With an `event`, it hits the reaction to that entry. */
export const withPrevious = (
  fault: FaultSpec,
  target: Target,
  { jitterMs = 0, ...timing }: TimingOptions = {},
): Injection =>
  scheduled({ afterPreviousMs: 0, withPrevious: true }, fault, target, { jitterMs, ...timing });

const scheduled = (
  when: When,
  fault: FaultSpec,
  target: Target,
  { tick, event, until, repeat, jitterMs = event ? 0 : 500 }: TimingOptions,
): Injection => ({
  when,
  jitterMs,
  ...(tick && { tick }),
  ...(event && { event }),
  ...(until && { until }),
  ...(repeat && { repeat }),
  fault,
  target,
});

/** The planned time from a fault's first injection to its last heal, if each injection lasts this long. */
export const repeatedMs = (lastsMs: number, repeat: Repeat | undefined): number =>
  repeat === undefined ? lastsMs : repeat.times * lastsMs + (repeat.times - 1) * repeat.upFor;

/** The words that follow the duration of a repeated fault. Empty for any other fault. */
export const describeRepeat = (repeat: Repeat | undefined): string =>
  repeat === undefined ? '' : `, ${repeat.times} times with pauses of ${formatMs(repeat.upFor)}`;

const MOST_TIMES = 100;

/** `repeat` in a scenario file and in TypeScript. */
export const repeatSchema = z.strictObject({
  times: z.int().min(2).max(MOST_TIMES).describe('How often the fault is injected in all.'),
  upFor: duration.describe('The time from each heal to the next injection.'),
});

/** For a fault with `until: written`: the position of the next write step, or -1. */
export const awaitedWrite = (
  schedule: readonly {
    readonly until?: string | undefined;
    readonly fault: string | { readonly kind: string };
  }[],
  index: number,
): number | undefined =>
  schedule[index]?.until === 'written'
    ? schedule.findIndex(
        ({ fault }, at) =>
          at > index && (typeof fault === 'string' ? fault : fault.kind) === 'write',
      )
    : undefined;

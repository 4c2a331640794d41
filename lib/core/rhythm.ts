import type { Clock } from './clock.ts';
import type { Instant } from './instant.ts';
import type { Loss } from './loss.ts';
import type { Machine } from './machine.ts';

/** A timer that goes round: what a blow costs depends on where in its period it falls. */
export interface Rhythm {
  /** The setting that owns it. */
  readonly name: string;
  /** What happens once a period: `a flush of the log`. */
  readonly tick: string;
  readonly periodMs: number;
  readonly isMetBy: (blow: MeetingBlow) => boolean;
  /** Where its ticks can be seen; absent where nothing shows them. Of several places the latest tick counts. */
  readonly sources?: (machines: Met) => readonly TickSource[];
}

/** With the system whose files set it. */
export interface SystemRhythm extends Rhythm {
  readonly system: string;
}

export interface MeetingBlow {
  /** Its kind. */
  readonly fault: string;
  /** Undefined where it does not take one machine or service away. */
  readonly loss: Loss | undefined;
  /** Whether it befalls several machines. */
  readonly isOfMany: boolean;
}

/** Machines of the rhythm's system, as a blow is about to fall. */
export interface Met {
  readonly struck: readonly Machine[];
  readonly others: readonly Machine[];
  readonly primaries: readonly Machine[];
  /** The only service that is struck; undefined for all. */
  readonly service: string | undefined;
}

/** Tells of every tick until it is disposed of; by then it has told of all. */
export type TickSource = (
  onTick: (tick: Instant) => void,
  clock: Clock,
) => Promise<AsyncDisposable>;

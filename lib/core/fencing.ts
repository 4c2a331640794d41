import type { Clock } from './clock.ts';
import type { Proof, Recorder } from './history.ts';
import type { Machine } from './machine.ts';
import type { Vantage } from './network.ts';
import type { Progress } from './progress.ts';
import type { Timeline } from './timeline.ts';

/** What a power switch may touch. */
export interface FencingContext {
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly recorder: Recorder;
  readonly progress: Progress;
  readonly machines: readonly Machine[];
  readonly clients: Vantage;
}

/** Power cuts that the cluster orders itself, beside the blows of the schedule. */
export interface Fencing extends AsyncDisposable {
  /** The machines for blows: one has power only where neither a blow nor the switch has taken it. */
  readonly machines: readonly Machine[];
  /** Waits for the orders under way, and switches on what was left off, as an operator would. Rejects where the switch broke. */
  restore(): Promise<void>;
  /** Whether a machine is fenced at this moment. */
  keepsOff(machine: string): boolean;
  /** Proofs from a look during which the switch kept no machine off. */
  undisturbed(look: () => Promise<readonly Proof[]>): Promise<readonly Proof[]>;
}

import type { Clock } from './clock.ts';
import type { Proof, Recorder } from './history.ts';
import type { Machine } from './machine.ts';
import type { NetworkObserver } from './network.ts';
import type { Progress } from './progress.ts';
import type { Timeline } from './timeline.ts';

/** What the power switch for fencing may access. */
export interface FencingContext {
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly recorder: Recorder;
  readonly progress: Progress;
  readonly machines: readonly Machine[];
  readonly clients: NetworkObserver;
}

/** Power cuts that the cluster itself requests (STONITH), as opposed to the scheduled faults. */
export interface Fencing extends AsyncDisposable {
  /**
   * The machines to inject faults into. Each has power only if neither a fault nor fencing has cut
   * it.
   */
  readonly machines: readonly Machine[];
  /**
   * Waits for pending fencing requests, then powers on the machines that were left off, as an
   * operator would. Rejects if the switch failed.
   */
  restore(): Promise<void>;
  /** Whether a machine is fenced now. */
  keepsOff(machine: string): boolean;
  /** Collects proofs during a period in which no machine was fenced. */
  undisturbed(look: () => Promise<readonly Proof[]>): Promise<readonly Proof[]>;
}

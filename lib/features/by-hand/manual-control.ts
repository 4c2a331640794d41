import type { Capability } from '../../core/cluster/capability.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { AnyFault } from '../../core/model/fault.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { ChaosDriver, Stage } from '../../run/phases/driver.ts';
import type { Health } from '../../run/phases/health.ts';
import {
  type ManualFaults,
  type MissingCapability,
  manualFaults,
  type Refusal,
} from './manual-faults.ts';
import { type ManualLoads, manualLoads } from './manual-loads.ts';

export interface ManualControlOptions {
  readonly topology: Topology;
  readonly faults: readonly AnyFault[];
  /** The capabilities that the machines lack. */
  readonly withheld: ReadonlyMap<Capability, MissingCapability>;
  /** An additional check that can refuse a fault for particular machines. */
  readonly refusal?: Refusal;
}

/**
 * Manual control of a cluster. An impossible request is refused with a UsageError and changes
 * nothing.
 */
export interface ManualControl {
  /** Replaces the schedule. Runs until `end` is called, then heals the active faults. */
  readonly driver: ChaosDriver;
  /** Resolves when the cluster is ready. Rejects if it never will be. */
  running(): Promise<Health>;
  /** Available only while the cluster is running. */
  faults(): ManualFaults;
  /** Available only while the cluster is running. */
  loads(): ManualLoads;
  end(): void;
}

/** Creates the control for a cluster that has not started yet. */
export function manualControl(options: ManualControlOptions): ManualControl {
  const { topology } = options;
  const running = Promise.withResolvers<Health>();
  const ending = Promise.withResolvers<void>();
  let controls: { readonly faults: ManualFaults; readonly loads: ManualLoads } | undefined;

  const now = () => {
    if (controls !== undefined) return controls;
    throw new UsageError(`${topology.name} is not ready: it is starting or shutting down`, {
      hint: 'blackstart status shows its progress.',
    });
  };
  return {
    driver: {
      isInteractive: true,
      injectFaults: async (stage) => {
        const injections = manualFaults(stage, options);
        controls = { faults: injections, loads: manualLoads(stage, topology) };
        running.resolve(stage.steady);
        try {
          await endedOr(ending.promise, stage);
        } finally {
          controls = undefined;
          await injections.end();
        }
        return injections.calmForMs();
      },
    },
    running: () => running.promise,
    faults: () => now().faults,
    loads: () => now().loads,
    end: () => ending.resolve(),
  };
}

/** Waits for `ended`. Rejects with the reason if the run is interrupted first. */
function endedOr(ended: Promise<void>, { signal }: Stage): Promise<void> {
  if (signal === undefined) return ended;
  const interrupted = Promise.withResolvers<void>();
  const reject = () => interrupted.reject(signal.reason);
  if (signal.aborted) reject();
  signal.addEventListener('abort', reject, { once: true });
  return Promise.race([ended, interrupted.promise]).finally(() =>
    signal.removeEventListener('abort', reject),
  );
}

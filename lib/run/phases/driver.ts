import type { Injection } from '../../model/scenario/schedule.ts';
import type { Workload } from '../../model/scenario/workload.ts';
import type { InjectAndHealOptions } from './chaos/inject-and-heal.ts';
import type { Health, HealthSources } from './health.ts';
import type { LoadController } from './load/controller.ts';
import type { Load } from './load/loads.ts';

/** Chooses and injects the faults of a run: for a schedule, for the gate, or for a user's commands. */
export interface ChaosDriver {
  /** Set if a user gives the commands. The user gets the cluster even if it is not steady. */
  readonly isInteractive?: true;
  /** The entries from which it chooses, if the scenario of the run does not have them. */
  readonly schedule?: readonly Injection[];
  /** Resolves to the time in ms that the cluster has already had to recover from its last fault. */
  injectFaults(stage: Stage): Promise<number>;
}

/** A running cluster under load and observation, as a driver gets it. */
export interface Stage extends InjectAndHealOptions, HealthSources {
  /** Whether it became steady before the first fault. */
  readonly steady: Health;
  readonly loadController: LoadController;
  /** Waits for every service and health check. Resolves to the problems that remain. */
  readonly awaitAsBefore?: (withinMs: number) => Promise<readonly string[]>;
  /** Creates what a workload needs, once, so that it can start. */
  prepare(workload: Workload): Promise<Load>;
}

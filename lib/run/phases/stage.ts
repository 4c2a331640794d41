import type { Workload } from '../../core/model/workload.ts';
import type { InjectAndHealOptions } from './chaos/inject-and-heal.ts';
import type { Health } from './health.ts';
import type { LoadController } from './load/controller.ts';
import type { LoadGenerator } from './load/generator.ts';
import type { Load } from './load/loads.ts';
import type { Observer } from './observer.ts';

/** A running cluster under load and observation, as the chaos phase gets it. */
export interface Stage {
  /** Whether it reached the steady state that the first fault of a schedule requires. */
  readonly steady: Health;
  /** The options for injecting faults. */
  readonly striking: InjectAndHealOptions;
  readonly loading: LoadController;
  /** Creates what a workload needs, once, so that it can start. */
  prepare(workload: Workload): Promise<Load>;
}

/**
 * Drives the chaos phase instead of a schedule. Everything is healed when it resolves. It resolves
 * to the time in ms since the last fault was healed, which counts against the wait for recovery.
 */
export type InteractiveDriver = (stage: Stage) => Promise<number>;

/** A steady cluster, for code that chooses its faults during the run. */
export interface SteadyStage extends InjectAndHealOptions {
  readonly operators: readonly LoadGenerator[];
  readonly observers: readonly Observer[];
}

/** Like an `Act`, but it begins only if the cluster is steady, as a schedule does. */
export type Injector = (stage: SteadyStage) => Promise<number>;

import type { Workload } from '../core/workload.ts';
import type { Health } from './health.ts';
import type { Loading } from './loading.ts';
import type { Load } from './loads.ts';
import type { Observer } from './observer.ts';
import type { Operator } from './operator.ts';
import type { StrikeOptions } from './strike.ts';

/** A running cluster under load and observation, as the chaos phase gets it. */
export interface Stage {
  /** Whether it reached the steady state that the first fault of a schedule requires. */
  readonly steady: Health;
  /** The options for injecting faults. */
  readonly striking: StrikeOptions;
  readonly loading: Loading;
  /** Creates what a workload needs, once, so that it can start. */
  prepare(workload: Workload): Promise<Load>;
}

/**
 * Drives the chaos phase instead of a schedule. Everything is healed when it resolves. It resolves
 * to the time in ms since the last fault was healed, which counts against the wait for recovery.
 */
export type Act = (stage: Stage) => Promise<number>;

/** A steady cluster, for code that chooses its faults during the run. */
export interface SteadyStage extends StrikeOptions {
  readonly operators: readonly Operator[];
  readonly observers: readonly Observer[];
}

/** Like an `Act`, but it begins only if the cluster is steady, as a schedule does. */
export type Injector = (stage: SteadyStage) => Promise<number>;

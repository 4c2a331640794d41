import type { FaultSpec } from '../scenario/fault.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Target } from '../scenario/target.ts';

/** The target of a move. */
export type Aim =
  /**
   * One of the eligible machines, by name, so that a role change cannot move the fault to another
   * one. With `service`, only that service.
   */
  | { readonly at: 'machine'; readonly service?: string }
  /** The one machine that has this role at the injection. */
  | { readonly at: 'role'; readonly target: Target }
  /** Several machines, at once or in turn, as far as the topology should survive that. */
  | { readonly at: 'group'; readonly target: Target };

/** One fault that a search may inject: its kind, target and duration. */
export interface Move {
  readonly kind: string;
  readonly aim: Aim;
  /**
   * The minimum and maximum duration of the fault, in ms. Both are 0 for an instantaneous fault.
   */
  readonly lastsMs: readonly [least: number, most: number];
  readonly fault: (lastsMs: number) => FaultSpec;
}

/**
 * The faults that a topology should survive, and a scenario without a schedule to inject them in. `expect` has only
 * what the obligations of every run do not cover.
 */
export interface SurvivalPromise extends Omit<Scenario, 'name' | 'title' | 'schedule' | 'file'> {
  /** The machines that faults may target. */
  readonly machines: readonly string[];
  /** How many of them may be down at the same time without stopping the service. */
  readonly atOnce: number;
  readonly moves: readonly Move[];
  /** The faults that are excluded and why, in one sentence each. */
  readonly without: readonly string[];
}

/** What a product should survive, without the parts that follow from its topology. */
export interface ProductPromise
  extends Pick<SurvivalPromise, 'moves' | 'without' | 'timing' | 'waivers' | 'mayStayUnhealthy'> {
  /** The default topology and workloads, for a search that names only the product. */
  readonly usual: () => Pick<Scenario, 'topology' | 'workloads'>;
  readonly expect?: Scenario['expect'];
  /** Faults may target only machines with one of these services. By default, those with a node of a system. */
  readonly hosts?: readonly string[];
  /** How many of so many machines may be down at once. By default, a minority. */
  readonly atOnce?: (machines: number) => number;
}

import type { Recipe } from '../../core/schema/recipe.ts';
import type { Versions } from '../cluster/versions.ts';
import type { Topology } from '../scenario/topology.ts';
import type { DurabilitySetting } from './durability.ts';
import type { EffectiveSettingsSource } from './effective-settings.ts';
import type { FileKind } from './file-kind.ts';
import type { Layers } from './layers.ts';
import type { Costs } from './loss.ts';
import type { ConfigTexts } from './parsed-setting.ts';
import type { PeriodicTimer } from './periodic-timer.ts';
import type { Recovery } from './recovery.ts';
import type { ProductPromise } from './survival-promise.ts';

/**
 * Everything that Blackstart knows about a product. `name` and `topology` are enough to run it and
 * inject faults. Each optional part enables a feature. Without that part, the feature reports that
 * it has no information on the product.
 */
export interface Product {
  /** The name of its system, and of the user's folder with its configuration files. */
  readonly name: string;
  /** For a user-defined product: the file and line that registered it. */
  readonly definedAt?: string | undefined;
  /** How suites and scenario files create a cluster of it. */
  readonly topology: { readonly recipe: Recipe<Topology> };
  /** Set if it has several versions, for its syntax checkers and the manual. */
  readonly versions?: Versions;
  /** Gate: the configuration files that it reads. */
  readonly files?: readonly FileKind[];
  /**
   * Gate: whether a topology suits a deployment with these configurations, of which the current one
   * is first. If absent, every topology does.
   */
  readonly fits?: (topology: Topology, configurations: readonly ConfigTexts[]) => boolean;
  /** Gate: typical times on two fast cores, to estimate how long a gate takes. */
  readonly usualMs?: UsualTimes;
  /**
   * Gate: matches its error for a setting that its version does not have. The first group is the
   * setting.
   */
  readonly unknownSetting?: RegExp;
  /** Report: which settings of its files are not in effect once it runs. */
  readonly effective?: EffectiveSettingsSource;
  /** Gate and report: the settings that affect data loss. */
  readonly losses?: (texts: ConfigTexts) => readonly DurabilitySetting[];
  /** Gate and report: the predicted downtime for its clients after a loss. */
  readonly costs?: Costs;
  /**
   * Report: which log lines end the phases of an outage, and which settings determine their length.
   */
  readonly recovery?: Recovery;
  /** Sweep: its periodic timers, according to its configuration. */
  readonly timers?: (layers: Layers, topology: Topology) => readonly PeriodicTimer[];
  /** Search: the faults that it should survive. Without it, a search injects the usual faults. */
  readonly promise?: ProductPromise;
  /** Search, for a product without `promise`: why its name alone is not enough. */
  readonly promiseLacks?: string;
  /** The hint for a mistake in its topology's options, if another page describes them. */
  readonly settingsHint?: string;
  /**
   * Benchmark, for a product that cannot run alone: the product that includes it and its
   * dependencies.
   */
  readonly runsWithin?: string;
  /**
   * Doctor, and the start of a run: the CPU that it needs, to check whether a host is fast enough.
   */
  readonly cpu?: CpuNeeds;
  /** The CPU needs of larger variants of its topology, by topology name. */
  readonly cpuOfLarger?: Readonly<Record<string, CpuNeeds>>;
}

/**
 * The CPU use of a three-machine cluster plus the harness, in percent of one CPU. It is measured
 * with `npm run bench -- cpu`, at the speed of `REFERENCE_PIECE_MS`
 * (lib/platforms/docker/host/capacity.ts).
 */
export interface CpuNeeds {
  readonly underLoadPercent: number;
  /** The most that it may use without load. */
  readonly idleAtMostPercent?: number;
}

export interface UsualTimes {
  /** The time to form a cluster, plus the final read, restart and removal. */
  readonly cluster: number;
  /** From the end of a fault to full redundancy. */
  readonly rejoin: number;
}

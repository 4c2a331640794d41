import type { DurabilitySetting } from './durability.ts';
import type { Effective } from './effective.ts';
import type { FileKind } from './file-kind.ts';
import type { Texts } from './found-setting.ts';
import type { Layers } from './layers.ts';
import type { Costs } from './loss.ts';
import type { Promised } from './promise.ts';
import type { Recipe } from './recipe.ts';
import type { Recovery } from './recovery.ts';
import type { Rhythm } from './rhythm.ts';
import type { Topology } from './topology.ts';

/**
 * All that Blackstart knows of a product. The first two parts make it one that can be run and harmed; each of the
 * others opens a feature, which says of a product without it that nothing is known there.
 */
export interface Product {
  /** What its system is called, and an operator's folder of its files. */
  readonly name: string;
  /** Of somebody's own: the file and line that made it known. */
  readonly definedAt?: string | undefined;
  /** How a cluster of it is made, by suites and by files of scenarios. */
  readonly topology: { readonly recipe: Recipe<Topology> };
  /** Gate: the configuration files that it reads. */
  readonly files?: readonly FileKind[];
  /** Gate: whether a topology is one for a site with these files, today's first; absent where each is. */
  readonly fits?: (topology: Topology, configurations: readonly Texts[]) => boolean;
  /** Gate: what a run of it usually takes on two fast cores, for the expected time of a gate. */
  readonly usualMs?: UsualTimes;
  /** Gate: what it says of a setting that its version does not have; the first group is the setting. */
  readonly unknownSetting?: RegExp;
  /** Report: which settings of its files are not in effect once it runs. */
  readonly effective?: Effective;
  /** Gate and report: which of its settings decide what may be lost. */
  readonly losses?: (texts: Texts) => readonly DurabilitySetting[];
  /** Gate and report: how long a loss costs its clients. */
  readonly costs?: Costs;
  /** Report: which log lines end the phases of an outage, and which settings own them. */
  readonly recovery?: Recovery;
  /** Sweep: its timers that go round, by its files. */
  readonly rhythms?: (layers: Layers, topology: Topology) => readonly Rhythm[];
  /** Search: what it survives. */
  readonly promise?: Promised;
  /** Search, of one without a promise: what its author must add, as a sentence. */
  readonly promiseLacks?: string;
  /** Benchmark: how a person would start it who has nothing prepared. */
  readonly plainStart?: PlainStart;
  /** Benchmark, of one that does not stand by itself: the product that has it with all that it needs. */
  readonly standsIn?: string;
  /** Doctor, and the start of a run: whether a host is fast enough for it. */
  readonly processor?: ProcessorNeeds;
  /** The same of what an option makes of its topology, by what that calls itself. */
  readonly processorOfLarger?: Readonly<Record<string, ProcessorNeeds>>;
}

/**
 * What a cluster of three machines and the harness take together, in percent of one processor, as
 * `npm run bench -- processors` measures it, at the speed of `REFERENCE_PIECE_MS` (lib/engine/host-work.ts).
 */
export interface ProcessorNeeds {
  readonly underLoadPercent: number;
  /** What it may take while nothing is asked of it. */
  readonly idleAtMostPercent?: number;
}

export interface UsualTimes {
  /** To form a cluster, and to read, restart and remove it in the end. */
  readonly cluster: number;
  /** From the end of a fault to full redundancy. */
  readonly rejoin: number;
}

export interface PlainStart {
  readonly what: string;
  readonly way: string;
  readonly topology: () => Topology;
  /** Instead of what a system does to form fast: everything is started, and waited for. */
  readonly atOnce?: true;
  /** Whether the plain start is ours but for what the image has prepared. */
  readonly prepared: 'in the image' | 'nothing';
  /** Within what a cluster of ours must be ready, ms. */
  readonly boundMs: number;
}

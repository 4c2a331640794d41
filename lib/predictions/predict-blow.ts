import { foundOutMs, type Prediction } from '../core/prediction.ts';
import type { Scenario } from '../core/scenario.ts';
import type { Blow } from '../core/schedule.ts';
import type { Workload } from '../core/workload.ts';
import { productNamed } from '../systems/index.ts';
import { type LayersOf, predictionsOf } from './of-blow.ts';

/** Where the configuration files of a system lie. */
export type FolderOf = (system: string) => string;

/** With the system whose files it follows from: that of the workload, or the one in front of it. */
export interface OwnedPrediction extends Prediction {
  readonly system: string;
}

/** No time: a formula could not read a file, or the blow is over first. */
export interface Unpredicted {
  readonly why: string;
  /** What it would take if the blow lasted long enough. */
  readonly else?: Prediction;
}

/**
 * How long this workload's operations should stop after this blow (rto.all), from the files alone; undefined where no
 * formula is known: for most that befalls more than one machine, for instance.
 */
export function predictBlow(
  {
    blow,
    workload: { system, settings },
    scenario: { topology },
  }: {
    readonly blow: Blow;
    readonly workload: Workload;
    readonly scenario: Scenario;
  },
  layersOf: LayersOf,
): OwnedPrediction | Unpredicted | undefined {
  // What one of several steps costs is not told apart.
  if (blow.target.order.order !== 'together') return undefined;
  const costs = productNamed(system)?.costs;
  if (costs?.exempts?.(settings ?? {}) === true) return undefined;
  const found = predictionsOf(blow, topology, layersOf, system);
  const of = (name: string): Foretold | undefined => {
    const one = found.find(({ system, about }) => system === name && about === 'service');
    if (one === undefined) return undefined;
    const { uncut, sure, outlasts } = one;
    return {
      time: { ...uncut, minMs: sure ? uncut.minMs : 0, system: name },
      isOverFirst: !outlasts && uncut.ends !== 'by hand' && blow.fault.lastsMs < foundOutMs(uncut),
      outlasts,
    };
  };
  const own = of(system);
  const behind = costs?.behind === undefined ? undefined : of(costs.behind);
  const later = own === undefined ? undefined : laterOf(own, behind);
  return later?.isOverFirst ? { why: HEALED_FIRST, else: later.time } : later?.time;
}

const HEALED_FIRST = 'nobody notices before it is over';

interface Foretold {
  readonly time: OwnedPrediction;
  readonly isOverFirst: boolean;
  readonly outlasts: boolean;
}

/** Two things are noticed independently of each other: the later one counts. */
function laterOf(own: Foretold, other: Foretold | undefined): Foretold {
  if (other === undefined || other.isOverFirst) return own;
  if (own.isOverFirst) return other.outlasts ? other : own;
  const [one, two] = [own.time, other.time];
  const longer = two.maxMs > one.maxMs ? two : one;
  const time = { ...longer, minMs: Math.max(one.minMs, two.minMs) };
  return { ...own, time };
}

import type { Texts } from './found-setting.ts';
import type { Loss } from './loss.ts';
import type { Topology } from './topology.ts';

/** What keeps a product from failing over at all: a check that is missing, one vote too few. */
export interface Obstacle {
  /** As its product or its topology calls it. */
  readonly setting: string;
  /** What the cure is, in a few words. */
  readonly what: string;
  /** What the cure costs, in a sentence. None may give up anything that was acknowledged. */
  readonly risk: string;
  readonly source: string;
  /** The losses after which it is in the way; absent where the product's formulas tell that. */
  readonly holdsUp?: (loss: Loss) => boolean;
  /** Undefined where it is not there. */
  readonly cure: (texts: Texts, topology: Topology) => Cure | undefined;
}

/** Other files, or other options of the topology. */
export interface Cure {
  /** Undefined where nothing sets it. */
  readonly from: string | undefined;
  readonly to: string;
  /** All files of the system. */
  readonly texts?: Texts;
  /** Numbers, words and maps of them, which suites and files write alike. */
  readonly options?: Readonly<Record<string, unknown>>;
}

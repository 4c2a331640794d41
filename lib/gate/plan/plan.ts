import type { Arm } from '../arms.ts';
import type { Margin } from '../verdict/margin.ts';

/** What is settled before the first run. */
export interface GatePlan {
  /** Their names, in the order of `sampling`. */
  readonly scenarios: readonly string[];
  readonly sampling: readonly PlannedScenario[];
  /** The most samples of a fault, and the most runs of a scenario, for each arm. */
  readonly pairs: number;
  /** Of a scenario's first pair of runs; it counts up. */
  readonly seed: number;
  readonly margin: Margin;
  /** What is or may be worse under the candidate, and runs may not show: whatever they say, it does not pass. */
  readonly outOfSight?: readonly string[];
  /** Whether the candidate has a misspelt name: a product that then does not start is not of another version. */
  readonly hasSlip?: boolean;
}

export interface PlannedScenario {
  readonly name: string;
  /** Whether one cluster gives many samples. If not, each run is the whole schedule on a new cluster. */
  readonly repeats: boolean;
  /** The expected time of a pair of runs without any fault. */
  readonly clusterMs: number;
  readonly faults: readonly PlannedFault[];
}

export interface PlannedFault {
  /** Its position in the schedule, from 0. */
  readonly index: number;
  /** For people: `kill at role primary`. */
  readonly name: string;
  /** Whether it has a time limit, so that the time must be shown to be no worse. */
  readonly isCompared: boolean;
  /** What the change is predicted to do to it. Such a fault is sampled first. */
  readonly risk?: 'slower' | 'loss';
  /** The expected time from one injection to the next. */
  readonly sampleMs: number;
}

export const DEFAULT_PAIRS = 20;

/** An assertion must hold in so many samples of each fault. */
export const FEWEST_SAMPLES = 3;

/** The fewest pairs that can show a time to be no worse, or a loss to be no chance. */
export const FEWEST_PAIRS = 4;

/** So many pairs show a time to be no worse although one sample is an outlier. */
export const SECOND_LOOK = 6;

/** How many samples a fault needs if nothing is in doubt. */
export const fewestOf = ({ isCompared }: PlannedFault): number =>
  isCompared ? FEWEST_PAIRS : FEWEST_SAMPLES;

/** A, B, B, A, A, B ...: a host that gets slower or faster affects both arms alike. */
export const orderOf = (pair: number): readonly [Arm, Arm] =>
  pair % 2 === 0 ? ['baseline', 'candidate'] : ['candidate', 'baseline'];

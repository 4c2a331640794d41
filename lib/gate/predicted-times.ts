import { messageOf } from '../core/errors.ts';
import type { Extent, Prediction } from '../core/prediction.ts';
import { type FolderOf, predictBlow, type Unpredicted } from '../predictions/predict-blow.ts';
import type { Arm, Arms } from './arms.ts';

/** One workload after one blow. */
export interface BlowOf {
  readonly scenario: string;
  /** From 0. */
  readonly blow: number;
  readonly workload: string;
}

/** What the files of each arm let expect of one workload after one blow (rto.all). */
export interface PredictedTime extends BlowOf {
  readonly of: Readonly<Record<Arm, Prediction | Unpredicted>>;
}

/** A part of a recovery time that the candidate changes. */
export interface MovedPart {
  readonly part: string;
  readonly knob: string;
  /** Undefined where there is no such part. */
  readonly before: Extent | undefined;
  readonly after: Extent | undefined;
}

/** What files tell of a scenario before it is run. */
export interface Foretold {
  /** Every recovery time that a formula is known for, under both arms. */
  readonly times: readonly PredictedTime[];
  /** Those that no formula is known for, under either. */
  readonly notForetold: readonly BlowOf[];
}

type Found = PredictedTime['of'][Arm];

export function foretell(
  { scenario }: Pick<Arms, 'scenario'>,
  folders: Readonly<Record<Arm, FolderOf>>,
): Foretold {
  const times: PredictedTime[] = [];
  const notForetold: BlowOf[] = [];
  for (const [index, blow] of scenario.schedule.entries()) {
    // The control: nothing is harmed.
    if (blow.fault.kind === 'none') continue;
    for (const workload of scenario.workloads) {
      const about = { scenario: scenario.name, blow: index, workload: workload.name };
      const predict = (arm: Arm) => predictOrWhyNot({ blow, workload, scenario }, folders[arm]);
      const [baseline, candidate] = [predict('baseline'), predict('candidate')];
      if (baseline === undefined && candidate === undefined) notForetold.push(about);
      else if (!isOverFirstInBoth(baseline, candidate)) {
        const of = { baseline: baseline ?? NO_FORMULA, candidate: candidate ?? NO_FORMULA };
        times.push({ ...about, of });
      }
    }
  }
  return { times, notForetold };
}

/** A value that a formula can't read is a reason, and ends nothing. */
export const predictOrWhyNot: typeof predictBlow = (what, folderOf) => {
  try {
    return predictBlow(what, folderOf);
  } catch (error) {
    return { why: messageOf(error) };
  }
};

/** It has a formula with the files of the other arm. */
const NO_FORMULA: Unpredicted = { why: 'no formula is known' };

/**
 * Whether the blow costs what it lasts under both, and is found out after the same time: what would be decided after
 * that does not matter.
 */
function isOverFirstInBoth(one: Found | undefined, other: Found | undefined): boolean {
  const [found, otherwise] = [one, other].map((time) =>
    time !== undefined && 'why' in time && time.else !== undefined
      ? JSON.stringify(time.else.parts.filter(({ part }) => part === 'detected'))
      : undefined,
  );
  return found !== undefined && found === otherwise;
}

/** Which knob moves which part, and from where to where. */
export function movedParts({ of }: PredictedTime): readonly MovedPart[] {
  const { baseline, candidate } = {
    baseline: timeOf(of.baseline),
    candidate: timeOf(of.candidate),
  };
  if ([of.baseline, of.candidate].includes(NO_FORMULA)) {
    return endless(baseline, 'before').concat(endless(candidate, 'after'));
  }
  if (baseline === undefined || candidate === undefined) return [];
  const [before, after] = [partsOf(baseline), partsOf(candidate)];
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((key) => {
    const [early, late] = [before.get(key), after.get(key)];
    if (early?.minMs === late?.minMs && early?.maxMs === late?.maxMs) return [];
    const [part = '', knob = ''] = key.split('\n');
    return [{ part, knob, before: early, after: late }];
  });
}

/** What has no end is a cause also where nothing is known of the other arm. */
const endless = (time: Prediction | undefined, arm: 'before' | 'after'): readonly MovedPart[] =>
  (time?.parts ?? [])
    .filter(({ minMs }) => !Number.isFinite(minMs))
    .map(({ part, knob, ...extent }) => ({
      ...{ part, knob, before: undefined, after: undefined },
      [arm]: extent,
    }));

/** Also of a blow that is over before anybody finds out. */
export const timeOf = (found: PredictedTime['of'][Arm]): Prediction | undefined =>
  'why' in found ? found.else : found;

/** Parts of one knob are one. */
function partsOf({ parts }: Prediction): ReadonlyMap<string, Extent> {
  const sums = new Map<string, Extent>();
  for (const { part, knob, minMs, maxMs, ends } of parts) {
    const key = `${part}\n${knob}`;
    const sum = sums.get(key) ?? { minMs: 0, maxMs: 0 };
    const both = { minMs: sum.minMs + minMs, maxMs: sum.maxMs + maxMs };
    sums.set(key, { ...sum, ...both, ...(ends === undefined ? {} : { ends }) });
  }
  return sums;
}

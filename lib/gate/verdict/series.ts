import type { Subject } from '../../core/verdict/measure.ts';
import type { TrialFinding } from '../../statistics/trial-findings.ts';
import type { Arm } from '../diff/arms.ts';
import type { PlannedFault } from '../plan/plan.ts';
import { comparedTimes } from '../plan/repetition.ts';
import { isSame, labelOf } from './assertions.ts';
import { type Group, ofArm } from './groups.ts';
import { failedUnder, violationsOfBaseline } from './violations.ts';

/** One figure of one fault or scenario, under both arms. */
export interface Series {
  readonly scenario: string;
  /** Undefined for a figure of whole runs. */
  readonly fault?: PlannedFault | undefined;
  readonly measure: TrialFinding['measure'];
  readonly subject: Subject;
  /** Whether the scenario has an assertion about it; only then must it be shown to be no worse. */
  readonly hasAssertion: boolean;
  /** If a sample depends on the one before: which samples of each cluster these are. */
  readonly part?: 'first' | 'later';
  /** In the order of the pairs. */
  readonly of: Readonly<Record<Arm, readonly Value[]>>;
}

export interface Value extends TrialFinding {
  readonly pair: number;
  /** Whether its cluster had not had this fault before. */
  readonly isFirst: boolean;
}

/**
 * The figures whose size is compared: recovery times, and measures whose assertion fails under both
 * arms.
 */
export function comparedSeries(group: Group): readonly Series[] {
  const ofCandidate = failedUnder('candidate', group.outcomes);
  const failedByBoth = violationsOfBaseline(group.outcomes).filter(({ claim }) =>
    ofCandidate.some((one) => isSame(one.claim, claim)),
  );
  return seriesOf(group).filter(
    (one) => isTime(one) || failedByBoth.some(({ claim }) => isSame(claim, one)),
  );
}

/** The longest outage is made of the same outages as the RTO, so it counts only if it has a limit. */
const isTime = ({ measure: { name }, hasAssertion }: Series): boolean =>
  name === 'longest-outage' ? hasAssertion : comparedTimes.includes(name);

/**
 * Safety anomalies that have no assertion. RPO is left out, because it would count the same loss
 * twice.
 */
export const countedSeries = (group: Group): readonly Series[] =>
  seriesOf(group).filter(
    ({ measure: { kind, name }, hasAssertion }) =>
      kind === 'safety' && name !== 'rpo' && !hasAssertion,
  );

function seriesOf({ scenario, fault, outcomes }: Group): readonly Series[] {
  const asserted = new Set(outcomes.flatMap(({ claims }) => claims).map(labelOf));
  const values = outcomes.flatMap((outcome) =>
    outcome.findings.map((found) => ({
      ...{ ...found, arm: outcome.arm, pair: outcome.pair },
      isFirst: !('isFirst' in outcome) || outcome.isFirst,
    })),
  );
  return [...Map.groupBy(values, labelOf)].flatMap(([label, all]) =>
    all.slice(0, 1).map(({ measure, subject }) => ({
      ...{ scenario, fault, measure, subject, hasAssertion: asserted.has(label) },
      of: { baseline: ofArm(all, 'baseline'), candidate: ofArm(all, 'candidate') },
    })),
  );
}

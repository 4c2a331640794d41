import { distinct } from '../../core/lists.ts';
import type { TrialFinding } from '../../judge/statistics/trial-findings.ts';
import { comparedTimes } from '../plan/repetition.ts';
import { atEqualStakes } from './comparable.ts';
import { type Group, isScreened, ofArm, type Series } from './groups.ts';
import { figureOf, isSame, type Outcome } from './outcome.ts';
import { failedUnder, violationsOfBaseline } from './violations.ts';

/**
 * The figures whose size is compared: recovery times, and measures whose assertion fails under both
 * arms. The times of a soak test must keep their limits, and are otherwise only watched.
 */
export function comparedSeries(group: Group): readonly Series[] {
  const ofCandidate = failedUnder('candidate', group.outcomes);
  const failedByBoth = violationsOfBaseline(group).filter(({ assertion }) =>
    ofCandidate.some((one) => isSame(one.assertion, assertion)),
  );
  return seriesOf(group)
    .filter((one) => isTime(one) || failedByBoth.some(({ assertion }) => isSame(assertion, one)))
    .filter((one) => !needsMoreNodes(one, group))
    .map((one) =>
      isTime(one) && (group.fault?.isSoak || isKnownToLast(one, group))
        ? { ...one, hasAssertion: false }
        : one,
    );
}

/**
 * Whether the baseline's outage never ends during the fault, so that no candidate can be worse. A
 * waiver must accept that, or else a screening must have seen it exceed the limit. A shorter fault
 * shows nothing about the failover.
 */
const isKnownToLast = (series: Series, group: Group): boolean =>
  series.of.baseline.length > 0 &&
  series.of.baseline.every(({ finding }) => finding.status === 'censored') &&
  ofArm<Outcome>(group.outcomes, 'baseline').some(({ assertions }) =>
    assertions.some(
      (one) =>
        isSame(one, series) && (one.isWaived || (isScreened(group) && one.verdict === 'fail')),
    ),
  );

/**
 * Whether this is the time to full redundancy of a system that has gained a node. More nodes may
 * take longer.
 */
const needsMoreNodes = ({ measure, subject, hasAssertion }: Series, { planned }: Group): boolean =>
  measure.name === 'rto.redundancy' &&
  !hasAssertion &&
  planned.grown?.some((one) => one === subject.system) === true;

/** For a pass: one sentence for each system whose time to full redundancy was left out for that reason. */
export const uncomparedRedundancy = (groups: readonly Group[]): readonly string[] =>
  distinct(
    groups
      .filter(({ planned }) => planned.grown !== undefined)
      .flatMap((group) => seriesOf(group).filter((one) => needsMoreNodes(one, group)))
      .map(
        ({ subject }) =>
          `The candidate adds a node to ${subject.system}, so its rto.redundancy was not compared`,
      ),
  );

/**
 * Whether a series is a compared time. `longest-outage`, `downtime` and `rto.servers` repeat the
 * outages of `rto.all`, so they count only if they have a limit.
 */
const isTime = ({ measure: { name }, hasAssertion }: Series): boolean =>
  ['longest-outage', 'downtime', 'rto.servers'].includes(name)
    ? hasAssertion
    : comparedTimes.includes(name);

/**
 * Safety anomalies that have no assertion. RPO is left out, because it would count the same loss
 * twice.
 */
export const countedSeries = (group: Group): readonly Series[] =>
  seriesOf(group).filter(
    ({ measure: { kind, name }, hasAssertion }) =>
      kind === 'safety' && name !== 'rpo' && !hasAssertion,
  );

/** One series for each measure and subject among the wanted findings of a group. */
export function seriesOf(
  { scenario, fault, outcomes }: Group,
  isWanted: (finding: TrialFinding) => boolean = () => true,
): readonly Series[] {
  const asserted = Map.groupBy(
    outcomes.flatMap(({ assertions }) => assertions),
    figureOf,
  );
  const values = outcomes.flatMap((outcome) =>
    outcome.findings.filter(isWanted).map((found) => ({
      ...found,
      arm: outcome.arm,
      pair: outcome.pair,
      isFirst: !('isFirst' in outcome) || outcome.isFirst,
    })),
  );
  return [...Map.groupBy(values, figureOf)].flatMap(([figure, all]) =>
    all.slice(0, 1).map(({ measure, subject }) => ({
      scenario,
      fault,
      measure,
      subject,
      hasAssertion: asserted.has(figure),
      limit: asserted.get(figure)?.reduce((least, { atMost }) => Math.min(least, atMost), Infinity),
      of: atEqualStakes({ baseline: ofArm(all, 'baseline'), candidate: ofArm(all, 'candidate') }),
    })),
  );
}

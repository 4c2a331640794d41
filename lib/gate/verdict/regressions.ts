import { distinct } from '../../core/lists.ts';
import { measures } from '../../judge/measures/index.ts';
import { formatValue } from '../../judge/verdict/format-value.ts';
import { isExcepted } from '../../model/cluster/health-check.ts';
import { type Margin, marginIn } from '../plan/margin.ts';
import type { GatePlan } from '../plan/plan.ts';
import type { GateRun } from './gate-run.ts';
import { type Group, isScreened, nameOf, ofArm, paired, type Series, spansOf } from './groups.ts';
import { keyOf, LOSS_MEASURES, type Outcome, type Sample, subjectPrefix } from './outcome.ts';
import { seriesOf } from './series.ts';
import {
  excusedAmount,
  isMoreFrequent,
  mayBeRandom,
  OUTLIERS,
  type Tally,
  tallyOf,
} from './significance.ts';
import { failedUnder, hasFailed, violationsOfBaseline } from './violations.ts';

/**
 * Used like the names of measures: the cluster starts but does not form, or it forms but is not
 * steady under load.
 */
export const DOES_NOT_FORM = 'does not form';
export const NOT_STEADY = 'not steady';

/**
 * A loss or an outage that is more frequent under the candidate. It prevents a pass, and fails the
 * gate once it is statistically significant.
 */
export interface Regression extends Need {
  /** The name of a measure, `DOES_NOT_FORM` or `NOT_STEADY`. */
  readonly about: string;
  /** What happened, and how often under each arm. */
  readonly words: string;
  /** The candidate's runs or samples that show it. */
  readonly outcomes: readonly (GateRun | Sample)[];
  /** Whether the difference is unlikely to be random. */
  readonly isSure: boolean;
}

interface Problem extends Pick<Regression, 'about' | 'takes'> {
  readonly tally: Tally<GateRun | Sample>;
  readonly what: string;
  /** From the first outcome of the candidate that has it. */
  readonly detail: string | undefined;
}

/** The regressions in one group, losses first. */
export function regressionsIn(
  given: Group,
  { retired = [], margin }: Pick<GatePlan, 'retired' | 'margin'>,
): readonly Regression[] {
  // The baseline may be ahead, but the test's error rate assumes the same number of outcomes in
  // each arm.
  const group = given.fault === undefined ? given : { ...given, outcomes: paired(given.outcomes) };
  const { scenario, fault } = group;
  const others =
    group.fault === undefined
      ? [
          notFormed(group.outcomes),
          notSteady(group.outcomes),
          ...neverHealthy(group.outcomes, retired),
          ...alwaysAiling(group.outcomes, retired),
        ]
      : [notRecovered(group.outcomes)];
  const damaged = damage(group, margin);
  const losses = damaged.filter(({ about }) => about === 'lost-writes');
  return [...new Set([...losses, ...others, ...assertions(group), ...damaged])]
    .filter(({ tally }) => isMoreFrequent(tally) && !(isScreened(group) && isUsual(tally)))
    .map(({ about, takes, tally, what, detail }) => {
      const { baseline, candidate } = tally;
      const counts = `in ${candidate.events} of ${candidate.n} ${fault ? 'samples' : 'runs'} of the candidate, and in ${baseline.events} of ${baseline.n} of the baseline`;
      return {
        about,
        scenario,
        fault: fault?.index,
        takes: fault ? takes : 'new cluster',
        words: `${nameOf(group)}: ${what} ${counts}${detail ? `: ${detail}` : ''}`,
        outcomes: tally.outcomes,
        isSure: !mayBeRandom(tally),
        isUrgent: 2 * candidate.events > candidate.n,
      };
    });
}

/**
 * Whether the baseline has a problem in at least half of its outcomes. A screening then ignores it,
 * because a comparison of such rates needs dozens of samples.
 */
const isUsual = ({ baseline: { events, n } }: Tally): boolean => events >= 2 && 2 * events >= n;

/** The cluster started, and did not form in time. */
export const isUnformed = ({ error }: GateRun): boolean => error?.code === 'TIMEOUT';

/** Lost or wrong data, and split brain: the obligations that are evidence by themselves. */
const DAMAGE: readonly string[] = measures.flatMap(({ name, kind, obligation }) =>
  kind === 'safety' && obligation !== undefined ? name : [],
);

export const isDamage = ({ measure }: Pick<Series, 'measure'>): boolean =>
  DAMAGE.includes(measure.name);

/**
 * Damage must not become more frequent or larger, whatever the scenario asserts or waives. This compares the largest
 * amounts, which vary less than those of one pair, so a loss gets no wider margin.
 */
function damage(group: Group, { ofLoss: _, ...margin }: Margin): readonly Problem[] {
  return seriesOf(group, isDamage).flatMap((series) => {
    const { measure, subject, of } = series;
    const foundIn = ({ arm, pair }: Outcome) => of[arm].find((one) => one.pair === pair);
    const above = (amount: number): Problem => {
      const tally = tallyOf<GateRun | Sample>(group.outcomes, (outcome) => {
        const span = foundIn(outcome)?.span;
        return span && span.atLeast > amount;
      });
      const [first] = tally.outcomes.map(foundIn);
      const note = first?.finding.note ? ` (${first.finding.note})` : '';
      return {
        about: measure.name,
        takes: takesOf(measure.name),
        tally,
        what: `${subjectPrefix(series)}${describeAbove(measure, amount)}`,
        detail: `${formatValue(measure, first?.span?.atLeast ?? 0)} in the first${note}`,
      };
    };
    const amounts = {
      baseline: spansOf(of.baseline).map(({ atMost }) => atMost),
      candidate: spansOf(of.candidate).map(({ atLeast }) => atLeast),
    };
    const limit = Math.floor(excusedAmount(amounts, marginIn(measure, margin)));
    if (limit > 0 && isAccepted(measure.name, group)) return [];
    // What a system that keeps nothing loses depends only on how long the run took.
    const keepsNothing = ofArm<GateRun | Sample>(group.outcomes, 'baseline').some(
      (one) =>
        'totalLosses' in one && one.totalLosses?.some((its) => its.workload === subject.workload),
    );
    return limit === 0 || keepsNothing ? [above(0)] : [above(limit), above(0)];
  });
}

/** Damage that the baseline has too, within an amount that the scenario accepts, raises no suspicion. */
const isAccepted = (measure: string, group: Group): boolean =>
  isScreened(group) && group.planned.accepted?.includes(measure) === true;

function describeAbove(measure: Series['measure'], amount: number): string {
  const limit = formatValue(measure, amount);
  if (measure.name !== 'lost-writes') return `${measure.name} is above ${limit}`;
  return `${amount === 0 ? '' : `more than ${limit} `}acknowledged writes are lost`;
}

function notFormed(runs: readonly GateRun[]): Problem {
  const tally = tallyOf(runs, isUnformed);
  const [what, detail] = ['the cluster did not form', tally.outcomes[0]?.error?.message];
  return { about: DOES_NOT_FORM, takes: 'new cluster', tally, what, detail };
}

function notSteady(runs: readonly GateRun[]): Problem {
  const tally = tallyOf(runs, ({ steady }) =>
    steady === 'slow host' ? undefined : steady === 'no',
  );
  const what = 'the cluster was not steady before the first fault';
  return {
    about: NOT_STEADY,
    takes: 'new cluster',
    tally,
    what,
    detail: tally.outcomes[0]?.because,
  };
}

/**
 * Services that are unhealthy from the start, only under the candidate. A single run misses them,
 * because it compares the final health with the initial health.
 */
function neverHealthy(runs: readonly GateRun[], retired: readonly string[]): readonly Problem[] {
  const names = new Set(runs.flatMap(({ health = {} }) => Object.keys(health)));
  return [...names]
    .filter((name) => !isExcepted(name, retired))
    .flatMap((name): readonly Problem[] => {
      const tally = tallyOf(runs, ({ health }) => health && health[name] !== null);
      // A check that only sometimes passes this early says nothing about the change.
      if (!isOnlyAndAlways(tally)) return [];
      const what = `${name} is not healthy on a new cluster`;
      const detail =
        tally.outcomes[0]?.health?.[name] ?? `it does not run. ${howToRetire(name).slice(0, -1)}`;
      return [{ about: 'unhealthy', takes: 'new cluster', tally, what, detail }];
    });
}

/** A waiver lets a service stay down. The candidate is still worse if the baseline never needs that. */
function alwaysAiling(runs: readonly GateRun[], retired: readonly string[]): readonly Problem[] {
  const recovered = runs.filter(({ samples, unrecovered }) => samples.length > 0 && !unrecovered);
  return distinct(recovered.flatMap(({ ailing = [] }) => ailing))
    .filter((name) => !isExcepted(name, retired))
    .flatMap((name): readonly Problem[] => {
      const tally = tallyOf(recovered, ({ ailing = [] }) => ailing.includes(name));
      const what = `${name} is not healthy after the faults`;
      return isOnlyAndAlways(tally)
        ? [{ about: 'unhealthy', takes: 'new cluster', tally, what, detail: undefined }]
        : [];
    });
}

const isOnlyAndAlways = ({ baseline, candidate }: Tally): boolean =>
  baseline.n > 0 && baseline.events === 0 && candidate.events === candidate.n;

export const howToRetire = (path: string): string =>
  `If the change retires it on purpose, add \`gate: { retired: [${path.split('/').at(-1)}] }\` to blackstart.yaml.`;

function notRecovered(samples: readonly Sample[]): Problem {
  const tally = tallyOf(samples, (one) =>
    one.isProven ? one.notRecovered !== undefined : undefined,
  );
  const [what, detail] = ['the cluster did not recover', tally.outcomes[0]?.notRecovered];
  return { about: 'rto.redundancy', takes: 'sample', tally, what, detail };
}

/**
 * The comparison of times decides about outliers above a time limit. If the baseline exceeds that
 * limit too, a few more failures do not rule out a pass either.
 */
function assertions(group: Group): readonly Problem[] {
  const outcomes: readonly (GateRun | Sample)[] = group.outcomes;
  const ofBaseline = violationsOfBaseline(group).map(({ assertion }) => keyOf(assertion));
  return failedUnder('candidate', outcomes).flatMap(({ assertion, words }): readonly Problem[] => {
    const { name: about, kind } = assertion.measure;
    const tally = tallyOf(outcomes, (outcome) => hasFailed(outcome, assertion));
    const isRare = tally.candidate.events - tally.baseline.events <= OUTLIERS * tally.candidate.n;
    const isCompared = kind !== 'safety' && (isRare || ofBaseline.includes(keyOf(assertion)));
    if (isCompared && mayBeRandom(tally)) return [];
    return [{ about, takes: takesOf(about), tally, what: 'an assertion fails', detail: words }];
  });
}

/** What is needed to measure this again for one fault. */
export const takesOf = (measure: string): Need['takes'] =>
  LOSS_MEASURES.includes(measure) ? 'final read' : 'sample';

/** An undecided question, and what is needed to decide it. */
export interface Need {
  readonly scenario: string;
  /** Undefined if it is about whole runs. */
  readonly fault?: number | undefined;
  readonly takes: 'sample' | 'final read' | 'new cluster' | 'nothing';
  /** Whether the candidate was worse in most pairs so far. */
  readonly isUrgent: boolean;
  /**
   * Whether only the baseline should continue, because another sample of the candidate would take
   * far longer.
   */
  readonly awaitsBaseline?: boolean;
}

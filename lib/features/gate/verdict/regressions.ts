import { isExcepted } from '../../../core/cluster/health-check.ts';
import type { TrialFinding } from '../../../judge/statistics/trial-findings.ts';
import { isSame, keyOf, labelOf, subjectPrefix } from './assertions.ts';
import { type Group, nameOf, ofArm, paired } from './groups.ts';
import type { Outcome, Sample } from './outcome.ts';
import { isMoreFrequent, mayBeRandom, type Tally, tallyOf } from './significance.ts';
import type { GateTrial } from './trial.ts';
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
  readonly outcomes: readonly (GateTrial | Sample)[];
  /** Whether the difference is unlikely to be random. */
  readonly isSure: boolean;
}

interface Problem extends Pick<Regression, 'about' | 'takes'> {
  readonly tally: Tally<GateTrial | Sample>;
  readonly what: string;
  /** From the first outcome of the candidate that has it. */
  readonly detail: string | undefined;
}

/** The regressions in one group, losses first. */
export function regressionsIn(
  group: Group,
  retired: readonly string[] = [],
): readonly Regression[] {
  const { scenario, fault } = group;
  // The baseline may be ahead, but the test's error rate assumes the same number of outcomes in
  // each arm.
  const outcomes = fault === undefined ? group.outcomes : paired(group.outcomes);
  const others =
    group.fault === undefined
      ? [
          notFormed(group.outcomes),
          notSteady(group.outcomes),
          ...neverHealthy(group.outcomes, retired),
        ]
      : [notRecovered(paired(group.outcomes))];
  return [...losses(outcomes), ...others, ...assertions(outcomes)]
    .filter(({ tally }) => isMoreFrequent(tally))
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

/** The cluster started, and did not form in time. */
export const isUnformed = ({ error }: GateTrial): boolean => error?.code === 'TIMEOUT';

export const isLoss = ({ measure }: TrialFinding): boolean => measure.name === 'lost-writes';

/**
 * A loss this many times the baseline's largest has a different cause: all unflushed writes, not
 * just one write in flight.
 */
const FAR_MORE = 10;

/** Lost writes count whether or not the scenario has an assertion about them. */
function losses(outcomes: readonly (GateTrial | Sample)[]): readonly Problem[] {
  const found = outcomes.flatMap(({ findings }) => findings.filter(isLoss));
  const subjects = new Map(found.map((one) => [labelOf(one), one]));
  return [...subjects.values()].flatMap((subject) => {
    const lossIn = ({ findings }: Outcome) => findings.find((one) => isSame(one, subject));
    const above = (writes: number, what: string): Problem => {
      const tally = tallyOf(outcomes, (outcome) => {
        const span = lossIn(outcome)?.span;
        return span && span.atLeast > writes;
      });
      const [first] = tally.outcomes.map(lossIn);
      const note = first?.finding.note ? ` (${first.finding.note})` : '';
      return {
        about: 'lost-writes',
        takes: 'final read',
        tally,
        what: `${subjectPrefix(subject)}${what}`,
        detail: `${(first?.span?.atLeast ?? 0).toLocaleString('en')} in the first${note}`,
      };
    };
    const usual = ofArm(outcomes, 'baseline').map((one) => lossIn(one)?.span?.atMost ?? 0);
    const limit = FAR_MORE * Math.max(0, ...usual);
    const any = above(0, 'acknowledged writes are lost');
    if (limit === 0) return [any];
    return [
      above(limit, `more than ${limit.toLocaleString('en')} acknowledged writes are lost`),
      any,
    ];
  });
}

function notFormed(runs: readonly GateTrial[]): Problem {
  const tally = tallyOf(runs, isUnformed);
  const [what, detail] = ['the cluster did not form', tally.outcomes[0]?.error?.message];
  return { about: DOES_NOT_FORM, takes: 'new cluster', tally, what, detail };
}

function notSteady(runs: readonly GateTrial[]): Problem {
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

/** A run asks only for the health that it began with, so it misses a service that is dead from the start. */
function neverHealthy(runs: readonly GateTrial[], retired: readonly string[]): readonly Problem[] {
  const names = new Set(runs.flatMap(({ health = {} }) => Object.keys(health)));
  return [...names]
    .filter((name) => !isExcepted(name, retired))
    .flatMap((name): readonly Problem[] => {
      const tally = tallyOf(runs, ({ health }) => health && health[name] !== null);
      const { baseline, candidate, outcomes } = tally;
      // A check that only sometimes passes this early says nothing about the change.
      if (baseline.n === 0 || baseline.events > 0 || candidate.events < candidate.n) return [];
      const what = `${name} is not healthy on a new cluster`;
      const detail =
        outcomes[0]?.health?.[name] ?? `it does not run. ${howToRetire(name).slice(0, -1)}`;
      return [{ about: 'unhealthy', takes: 'new cluster', tally, what, detail }];
    });
}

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
 * If the candidate exceeds a time limit in at most this share of its samples, the comparison of
 * times decides.
 */
const OUTLIERS = 1 / 5;

/** If the baseline exceeds a time limit too, the times are compared, and a few more failures do not rule out a pass. */
function assertions(outcomes: readonly (GateTrial | Sample)[]): readonly Problem[] {
  const ofBaseline = violationsOfBaseline(outcomes).map(({ assertion }) => keyOf(assertion));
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
  ['lost-writes', 'rpo'].includes(measure) ? 'final read' : 'sample';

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

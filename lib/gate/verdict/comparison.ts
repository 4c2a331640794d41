import type { Subject } from '../../core/measure.ts';
import type { Span } from '../../statistics/sample.ts';
import {
  boundsOfShift,
  type Pair,
  type Shift,
  shiftBetween,
  shiftWithin,
} from '../../statistics/shift.ts';
import { type Counts, countsToDecide, countsWith, type Look } from '../../statistics/spending.ts';
import type { TrialFinding } from '../../statistics/trial-findings.ts';
import type { Arm } from '../arms.ts';
import { FALSE_FAILURE, FALSE_PASS } from '../plan/plan.ts';
import { isFoundWithin, scatterOf } from '../scatter.ts';
import { withoutSpoilt } from '../without-spoilt.ts';
import { type Margin, withMargin } from './margin.ts';

/** One recovery time of one scenario, in all runs of both arms. */
export interface Series {
  readonly scenario: string;
  readonly measure: TrialFinding['measure'];
  readonly subject: Subject;
  /** Whether the scenario expects something of it; only then must it be shown to be no worse. */
  readonly isClaimed: boolean;
  /** In the order of the pairs, as far as there were runs; undefined where one has nothing to conclude from. */
  readonly of: Readonly<Record<Arm, readonly (TrialFinding | undefined)[]>>;
}

export interface Comparison extends Series {
  readonly spans: Readonly<Record<Arm, readonly Span[]>>;
  /** The median of all differences, candidate less baseline; undefined where an arm has none. */
  readonly estimate: Span | undefined;
  /** Where the difference lies, each end wrong with 5 % at most; undefined where so few can't tell. */
  readonly interval: Span | undefined;
  readonly verdict: 'no worse' | 'worse' | 'open';
  /** Whether every run of the candidate took longer than every one of the baseline with its margin. */
  readonly isApart: boolean;
  /** The same after a single pair already, which proves nothing. */
  readonly leansWorse: boolean;
  /** After how many pairs that was sure. */
  readonly decidedAfter: number | undefined;
  /** Of one that is open: it is shown to be within the margin and this much more, by which the baseline's runs differ. */
  readonly withinScatter?: number;
}

export interface CompareOptions {
  readonly margin: Margin;
  /** After how many pairs one has looked, and looks. */
  readonly looks: readonly number[];
  /** How many pairs are planned at most. */
  readonly planned: number;
  /** How many comparisons share the error of failing a sound candidate. */
  readonly comparisons: number;
}

/**
 * Whether the candidate takes longer than each baseline value with its margin, by exact one-sided tests
 * of ranks at a few looks, of all values and within pairs: distribution-free, with censored values as
 * open ends.
 *
 * A test of the candidate against the baseline *plus its margin* is exact for a margin that depends on
 * the values; an interval compared with a margin that was estimated is not.
 *
 * Recovery times are no bell curves: a timeout and a uniform part, and now and then ten times that. And the runs of a
 * pair share their seed, and so the phases of timers, which may be most of what a time differs by: HAProxy killed costs
 * 1.3 s or 2.1 s, and within a pair the same to 0.1 s. Where chance is most of it, all values show more. So both are
 * asked, each with half of the error; before the sixth pair, when pairs can't be sure of anything, the first alone.
 *
 * The runs of a pair may stand side by side (run-pair.ts). Neither test errs more often for that. Which arm begins takes
 * turns, so that neither has the better place more often, and what disturbs the host meets both. So the two times of a
 * pair are more alike: the test within pairs allows for that, and that of all values, which takes them for independent,
 * is on the safe side. They would be less alike where one run takes the processors that the other needs: such a pair does
 * not count, and is run again one after the other.
 */
export function compare(series: Series, given: CompareOptions): Comparison {
  const { share } = given.margin;
  // A time says nothing of what is counted.
  const options = series.measure.unit === 'ms' ? given : { ...given, margin: { share, ms: 0 } };
  const { baseline, candidate } = series.of;
  const all = seenIn(baseline, candidate);
  return {
    ...series,
    spans: { baseline: all.before, candidate: all.after },
    ...differenceOf(all),
    ...apart(withMarginOn(all, options.margin)),
    ...decide(series.of, options),
  };
}

/** One run each may differ by chance, and look the same. */
function apart({ before, after }: Seen): Pick<Comparison, 'isApart' | 'leansWorse'> {
  const runs = Math.min(before.length, after.length);
  const lowest = Math.min(...after.map(({ atLeast }) => atLeast));
  const leansWorse = runs > 0 && lowest > Math.max(...before.map(({ atMost }) => atMost));
  return { leansWorse, isApart: leansWorse && runs > 1 };
}

/** What there is to compare, of the baseline and of the candidate, and of pairs that have both. */
interface Seen {
  readonly before: readonly Span[];
  readonly after: readonly Span[];
  /** Those of the baseline that no slow host has blurred: that is no scatter of the product's. */
  readonly clear: readonly Span[];
  readonly pairs: readonly Pair[];
}

type Findings = Series['of'][Arm];

function seenIn(baseline: Findings, candidate: Findings): Seen {
  return {
    before: baseline.flatMap((one) => one?.span ?? []),
    after: candidate.flatMap((one) => one?.span ?? []),
    clear: baseline.flatMap((one) => (one?.caution === '' ? (one.span ?? []) : [])),
    pairs: baseline.flatMap((one, index) => {
      const other = candidate[index];
      return one?.span === undefined || other?.span === undefined ? [] : [[one.span, other.span]];
    }),
  };
}

const sizesOf = ({ before, after, pairs }: Seen): Look => ({
  before: before.length,
  after: after.length,
  pairs: pairs.length,
});

interface Shifts {
  readonly between: Shift;
  readonly within: Shift;
}

const shiftsOf = ({ before, after, pairs }: Seen): Shifts => ({
  between: shiftBetween(before, after),
  within: shiftWithin(pairs),
});

const boundsOf = ({ between, within }: Shifts, counts: Counts): readonly Span[] => [
  boundsOfShift(between, counts.between),
  boundsOfShift(within, counts.within),
];

const ONE_SIDED = 0.05;

/** The narrower of what either test leaves: each has its share of the error, whichever it is. */
function differenceOf(seen: Seen): Pick<Comparison, 'estimate' | 'interval'> {
  const shifts = shiftsOf(seen);
  const counts = countsWith(ONE_SIDED, sizesOf(seen));
  const [between, within] = boundsOf(shifts, counts);
  const widthOf = (span: Span | undefined) => (span?.atMost ?? 0) - (span?.atLeast ?? 0);
  const isPaired = counts.within >= 0 && widthOf(within) < widthOf(between);
  return isPaired
    ? { estimate: shifts.within.estimate, interval: within }
    : {
        estimate: shifts.between.estimate,
        interval: counts.between < 0 ? undefined : between,
      };
}

/** What the first look that is sure says; that it is worse outweighs that it is not. */
function decide(
  { baseline, candidate }: Series['of'],
  options: CompareOptions,
): Pick<Comparison, 'verdict' | 'decidedAfter' | 'withinScatter'> {
  const { margin, looks, comparisons } = options;
  const all = looks.map((pairs) => seenIn(baseline.slice(0, pairs), candidate.slice(0, pairs)));
  const toFail = firstSure(all, FALSE_FAILURE.times / comparisons, options);
  const worse = toFail(({ atLeast }) => atLeast > 0);
  if (worse !== undefined) return { verdict: 'worse', decidedAfter: worse };
  const usable = looks.map((pairs) =>
    seenIn(withoutSpoilt(baseline.slice(0, pairs), margin), candidate.slice(0, pairs)),
  );
  const toPass = firstSure(usable, FALSE_PASS, options);
  const noWorse = toPass(({ atMost }) => atMost <= 0);
  if (noWorse !== undefined) return { verdict: 'no worse', decidedAfter: noWorse };
  const scatters = usable.map(({ before, after, clear }) =>
    margin.scatter && isFoundWithin(before, after, margin) ? scatterOf(clear, margin) : undefined,
  );
  const within = toPass(({ atMost }, look) => atMost <= (scatters[look] ?? 0));
  const withinScatter = within === undefined ? undefined : scatters[looks.indexOf(within)];
  return { verdict: 'open', decidedAfter: undefined, ...(withinScatter && { withinScatter }) };
}

/** Tells after how many pairs the bounds of the excess over the margin first show something, with such an error. */
function firstSure(
  seen: readonly Seen[],
  error: number,
  { margin, looks, planned }: CompareOptions,
): (isSure: (bounds: Span, look: number) => boolean) => number | undefined {
  const counts = countsToDecide(seen.map(sizesOf), { error, planned });
  const bounds: (readonly Span[])[] = [];
  const boundsAt = (look: number): readonly Span[] => {
    const [one, count] = [seen[look], counts[look]];
    if (one === undefined || count === undefined) return [];
    bounds[look] ??= boundsOf(shiftsOf(withMarginOn(one, margin)), count);
    return bounds[look];
  };
  return (isSure) => looks.find((_, look) => boundsAt(look).some((span) => isSure(span, look)));
}

function withMarginOn({ before, after, clear, pairs }: Seen, margin: Margin): Seen {
  const moved = ({ atLeast, atMost }: Span): Span => ({
    atLeast: withMargin(margin, atLeast),
    atMost: withMargin(margin, atMost),
  });
  return {
    before: before.map(moved),
    after,
    clear,
    pairs: pairs.map(([early, late]) => [moved(early), late]),
  };
}

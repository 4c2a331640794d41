// The two questions about a figure: is the candidate no worse than the margin, and is it worse? Each has two tests, which
// share its error rate. Separation looks at numbers of samples that are fixed in advance, and decides clear cases
// soon. Betting may be looked at after every pair. It decides noisy cases, and those in which the phase of a timer makes
// the pairs differ from each other.
import type { Span } from '../../statistics/sample.ts';
import { capitalAfter, chanceOfSeparation } from '../../statistics/sequential.ts';
import { FEWEST_PAIRS, FEWEST_SAMPLES, SECOND_LOOK } from '../plan/plan.ts';
import { type Margin, withMargin } from './margin.ts';

/** How often a figure that is worse by the margin may be taken for no worse. */
const FALSE_PASS = 0.05;

/** How often each test may fail a candidate that is no worse, over all figures of a gate together. */
const FALSE_FAILURE = { separation: 0.025, betting: 0.01 } as const;

export interface SpanPair {
  readonly baseline: Span;
  readonly candidate: Span;
}

export interface TestOptions {
  readonly margin: Margin;
  /** The most samples that an arm will have. */
  readonly planned: number;
  /** This figure has one of so many shares of the error of failing a sound candidate. */
  readonly comparisons: number;
}

/** When separation looks for a pass. One failover in twenty takes far longer than the others, so the second look allows one. */
const LOOKS = [
  { count: FEWEST_PAIRS, outliers: 0 },
  { count: SECOND_LOOK, outliers: 1 },
];

/**
 * After how many pairs the candidate was shown to stay within a limit; undefined if it was not.
 *
 * @param limitOf the limit for a value of the baseline
 */
export function shownWithinAfter(
  spans: readonly SpanPair[],
  limitOf: (baseline: number) => number,
  planned: number,
): number | undefined {
  const pairs = spans.map(({ baseline, candidate }) => ({
    low: candidate.atMost,
    high: limitOf(baseline.atLeast),
  }));
  const looks = planned === FEWEST_SAMPLES ? [{ count: planned, outliers: 0 }] : LOOKS;
  const separated = looks.find(({ count, outliers }) => {
    const first = pairs.slice(0, count);
    const lowest = Math.min(...first.map(({ high }) => high));
    return first.length === count && first.filter(({ low }) => low > lowest).length <= outliers;
  });
  if (separated !== undefined) return separated.count;
  const errorLeft = looks.reduce(
    (left, { count, outliers }) => left - chanceOfSeparation(count, count, outliers),
    FALSE_PASS,
  );
  return capitalAfter(pairs).findIndex((capital) => capital * errorLeft >= 1) + 1 || undefined;
}

type Arms = Readonly<Record<keyof SpanPair, readonly Span[]>>;

export interface Samples extends Arms {
  readonly pairs: readonly SpanPair[];
}

/**
 * Three times as long and 10 s longer is no noise of a timer, so it needs only two samples, and does not share its error
 * with other figures. If such outliers occur in 5 of 100 samples, it fails a sound candidate in 0.2 of 100 gates.
 */
export const GROSS = { candidate: 2, baseline: 6, margin: { share: 2, ms: 10_000 } } as const;

/** After how many samples of the candidate it was shown to be worse by more than the margin; undefined if it was not. */
export function shownWorseAfter(
  samples: Samples,
  options: TestOptions,
  unit: string,
): number | undefined {
  const apart = separationsOf(options, unit).find((one) => areApart(samples, one));
  if (apart !== undefined) return apart.candidate;
  const capitals = capitalAfter(
    samples.pairs.map(({ baseline, candidate }) => ({
      low: withMargin(options.margin, baseline.atMost),
      high: candidate.atLeast,
    })),
  );
  const needed = options.comparisons / FALSE_FAILURE.betting;
  return capitals.findIndex((capital) => capital >= needed) + 1 || undefined;
}

/** Whether the candidate's samples are enough to show a regression, and only samples of the baseline are missing. */
export function lacksOnlyBaseline(samples: Arms, options: TestOptions, unit: string): boolean {
  const baseline = samples.baseline.length;
  return separationsOf(options, unit).some(
    (one) => baseline > 0 && baseline < one.baseline && areApart(samples, { ...one, baseline }),
  );
}

/** So many first samples of the candidate must all lie beyond so many of the baseline, with each of these margins. */
interface Separation extends Sizes {
  readonly margins: readonly Margin[];
}

function separationsOf(
  { margin, planned, comparisons }: TestOptions,
  unit: string,
): readonly Separation[] {
  const sizes = sizesFor(FALSE_FAILURE.separation / comparisons, planned);
  const canBeGross = unit === 'ms' && planned >= GROSS.baseline;
  return [
    ...(canBeGross ? [{ ...GROSS, margins: [margin, GROSS.margin] }] : []),
    ...(sizes === undefined ? [] : [{ ...sizes, margins: [margin] }]),
  ];
}

type Sizes = Readonly<Record<keyof SpanPair, number>>;

function areApart({ baseline, candidate }: Arms, { margins, ...sizes }: Separation): boolean {
  if (baseline.length < sizes.baseline || candidate.length < sizes.candidate) return false;
  const longest = Math.max(...baseline.slice(0, sizes.baseline).map(({ atMost }) => atMost));
  const limit = Math.max(...margins.map((margin) => withMargin(margin, longest)));
  return candidate.slice(0, sizes.candidate).every(({ atLeast }) => atLeast > limit);
}

/** The baseline recovers sooner than a slower candidate, and can take this many times as many samples meanwhile. */
const BASELINE_AHEAD = 1.5;

/** How many samples of the baseline can help to show a regression, beside so many of the candidate. */
export const usefulOfBaseline = (candidate: number): number =>
  Math.max(GROSS.baseline, Math.floor(BASELINE_AHEAD * candidate));

/** The fewest samples that are apart by chance with no more than this probability. */
function sizesFor(error: number, planned: number): Sizes | undefined {
  for (let candidate = 1; candidate <= planned; candidate += 1) {
    const most = Math.min(planned, BASELINE_AHEAD * candidate);
    for (let baseline = candidate; baseline <= most; baseline += 1) {
      if (chanceOfSeparation(candidate, baseline) <= error) return { baseline, candidate };
    }
  }
  return undefined;
}

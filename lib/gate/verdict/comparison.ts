import { median } from '../../core/lists.ts';
import type { Span } from '../../judge/statistics/sample.ts';
import { amountOf } from '../../judge/verdict/measure.ts';
import type { Arm } from '../diff/arms.ts';
import { type Margin, marginIn, marginWithin, withMargin } from '../plan/margin.ts';
import { MIN_PAIRS } from '../plan/plan.ts';
import { estimateOf, intervalOf } from './difference.ts';
import type { Series, Value } from './groups.ts';
import { spansOf } from './groups.ts';
import {
  lacksOnlyBaseline,
  type SpanPair,
  shownWithinAfter,
  shownWorseAfter,
  type TestOptions,
} from './sequential-tests.ts';

export interface Comparison extends Series {
  readonly spans: Readonly<Record<Arm, readonly Span[]>>;
  /** The values on which the verdict and the difference rest. */
  readonly counted: Series['of'];
  /** How many pairs count for a pass. */
  readonly pairs: number;
  /** Candidate minus baseline; undefined if there is no pair. */
  readonly estimate: Span | undefined;
  /**
   * The confidence interval of the difference. Its upper end is the smallest regression that the
   * samples could have detected.
   */
  readonly interval: Span | undefined;
  readonly verdict: 'no worse' | 'worse' | 'open';
  /** Whether the candidate was measured as worse by more than the margin in most pairs. */
  readonly leansWorse: boolean;
  /** Whether more samples of the baseline alone may confirm a regression. */
  readonly awaitsBaseline: boolean;
  /** After how many pairs the verdict was certain. */
  readonly decidedAfter: number | undefined;
  /**
   * Set if an undecided comparison is shown to be within the margin plus this value: the range of
   * the baseline's own samples.
   */
  readonly withinNoise?: number;
  /** Set if an undecided comparison needs no proof, because its samples leave no suspicion. */
  readonly isUnsuspected?: true;
}

export interface CompareOptions extends TestOptions {
  /** Whether only a suspicion needs more than one pair. */
  readonly isScreened?: boolean;
  /** Whether each value is from a run that has repeated its fault. */
  readonly isOfSoak?: boolean;
  /** Whether the nodes report other durability settings under the candidate. */
  readonly changesDurability?: boolean;
}

/** The margin of one figure. */
export const marginOf = ({ measure, limit }: Series, margin: Margin): Margin =>
  marginIn(measure, marginWithin(limit, margin));

/** Compares one figure of the candidate with the baseline's. It may be called after every sample. */
export function compare(series: Series, given: CompareOptions): Comparison {
  const { measure, of } = series;
  const margin = marginOf(series, given.margin);
  const spans = { baseline: spansOf(of.baseline), candidate: spansOf(of.candidate) };
  const all = pairsOf(of.baseline, of.candidate);
  const isWorse = (one: Pair): boolean =>
    one.candidate.atLeast > withMargin(margin, one.baseline.atMost);
  // A time that a slow host may explain proves no regression, but it does not speak against one either.
  const worse = pairsOf(of.baseline, of.candidate.map(asMeasured)).filter(isWorse);
  const clear = all.filter((one) => isWorse(one) || !worse.some(({ pair }) => pair === one.pair));
  const leansWorse = 2 * worse.length > all.length;
  const noise = margin.allowsNoise ? noiseOf(of.baseline, margin) : undefined;
  const usable = pairsOf(withoutImprecise(of.baseline, margin, noise ?? 0), of.candidate);
  const estimated = usable.length > 0 ? usable : all;
  const found = {
    ...series,
    spans,
    counted: inPairs(of, leansWorse ? estimated : usable),
    pairs: usable.length,
    awaitsBaseline: lacksOnlyBaseline(spans, { ...given, margin }, measure.unit),
    estimate: estimateOf(estimated),
    interval: intervalOf(usable, given.planned),
    leansWorse,
  };
  const worseAfter = shownWorseAfter(
    { ...spans, pairs: clear },
    { ...given, margin },
    measure.unit,
  );
  if (worseAfter !== undefined)
    return { ...found, counted: of, verdict: 'worse', decidedAfter: worseAfter };
  const within = (moreMs: number) =>
    shownWithinAfter(usable, (baseline) => withMargin(margin, baseline) + moreMs, given.planned);
  const decidedAfter = leansWorse ? undefined : within(0);
  if (decidedAfter !== undefined) return { ...found, verdict: 'no worse', decidedAfter };
  const inMargin = all.filter(
    ({ baseline, candidate }) => candidate.atMost <= withMargin(margin, baseline.atLeast),
  );
  const isExcusing = measure.kind === 'safety' && spans.baseline.some(({ atLeast }) => atLeast > 0);
  if (
    given.isScreened &&
    !leansWorse &&
    leavesNoSuspicion(inMargin, [...usable, ...worse], isExcusing ? pairsForDamage(given) : 1)
  ) {
    const counted = [...inMargin, ...usable];
    const pairs = new Set(counted.map(({ pair }) => pair)).size;
    const shown = { pairs, counted: inPairs(of, counted), isUnsuspected: true } as const;
    return { ...found, ...shown, verdict: 'open', decidedAfter };
  }
  const isWithinNoise = noise && isFoundWithin(spans, margin) && within(noise);
  return {
    ...found,
    verdict: 'open',
    decidedAfter,
    ...(isWithinNoise && { withinNoise: noise }),
  };
}

/**
 * Whether this comparison still prevents a pass: it is undecided, and it has an assertion or the
 * candidate was worse in most pairs.
 */
export const blocksPass = ({
  hasAssertion,
  leansWorse,
  verdict,
  withinNoise,
  isUnsuspected,
}: Comparison): boolean =>
  verdict === 'open' && withinNoise === undefined && !isUnsuspected && (leansWorse || hasAssertion);

type Pair = SpanPair & Pick<Value, 'pair'>;

/**
 * Damage in both arms needs two faults in each. With one, a baseline that rarely has it would excuse a
 * candidate that always has it. Other durability settings may also change its amount, which varies so
 * widely that it takes nine faults to see it double. A soak test has at least three in each run.
 */
const pairsForDamage = ({ isOfSoak, changesDurability }: CompareOptions): number =>
  Math.ceil((changesDurability ? 9 : 2) / (isOfSoak ? 3 : 1));

/**
 * The `fewest` pairs are enough if all are within the margin. After one that is not, most of at
 * least four must be. Fewer would not show that only the first fault on a cluster is slow.
 */
function leavesNoSuspicion(
  inMargin: readonly Pair[],
  counted: readonly Pair[],
  fewest: number,
): boolean {
  const others = new Set(counted.map(({ pair }) => pair));
  for (const { pair } of inMargin) others.delete(pair);
  const isEnough =
    inMargin.length + others.size >= Math.max(fewest, others.size === 0 ? 0 : MIN_PAIRS);
  return isEnough && inMargin.length > others.size;
}

/** The value without the allowance for a slow host. */
function asMeasured(value: Value): Value {
  const { caution, span, finding } = value;
  if (caution === '' || span === undefined || finding.status === 'unknown') return value;
  return { ...value, span: { ...span, atLeast: amountOf(finding) - finding.resolution } };
}

function inPairs({ baseline, candidate }: Series['of'], pairs: readonly Pair[]): Series['of'] {
  const counts = (value: Value): boolean => pairs.some(({ pair }) => pair === value.pair);
  return { baseline: baseline.filter(counts), candidate: candidate.filter(counts) };
}

const pairsOf = (before: readonly Value[], after: readonly Value[]): readonly Pair[] =>
  before.flatMap(({ pair, span: baseline }) => {
    const candidate = after.find((one) => one.pair === pair)?.span;
    return baseline === undefined || candidate === undefined ? [] : [{ pair, baseline, candidate }];
  });

/**
 * Drops baseline times that a slow host has made uncertain by more than a quarter of the margin. A time
 * of "4.7 to 6.2 s" would count against an identical candidate. Candidate times are never dropped,
 * because the candidate may be what slows the host.
 */
function withoutImprecise(
  baseline: readonly Value[],
  margin: Margin,
  noise: number,
): readonly Value[] {
  const usual = median(spansOf(baseline).map(({ atMost }) => atMost));
  const limit = (withMargin(margin, usual) - usual) / 4 + noise;
  return baseline.filter(
    ({ caution, span }) => caution === '' || !(span && span.atMost - span.atLeast > limit),
  );
}

/**
 * The range of the baseline's own times; undefined if it is within the margin, or one of them never
 * ended.
 */
function noiseOf(baseline: readonly Value[], margin: Margin): number | undefined {
  const clear = spansOf(baseline.filter(({ caution }) => caution === ''));
  const shortest = Math.min(...clear.map(({ atLeast }) => atLeast));
  const longest = Math.max(...clear.map(({ atMost }) => atMost));
  const isNoisy = Number.isFinite(longest) && longest > withMargin(margin, shortest);
  return isNoisy ? longest - shortest : undefined;
}

/** Whether the medians are within the margin, regardless of statistical confidence. */
function isFoundWithin({ baseline, candidate }: Comparison['spans'], margin: Margin): boolean {
  const middleOf = (spans: readonly Span[]): number =>
    median(spans.map(({ atLeast, atMost }) => (atLeast + atMost) / 2));
  return middleOf(candidate) <= withMargin(margin, middleOf(baseline));
}

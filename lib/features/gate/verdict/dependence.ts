import type { Span } from '../../../judge/statistics/sample.ts';
import { type Margin, withMargin } from '../plan/margin.ts';
import type { Series, Value } from './groups.ts';
import { spansOf } from './groups.ts';
import { GROSS } from './sequential-tests.ts';

/**
 * Splits a series whose samples depend on each other. The first sample of each cluster must then be
 * shown to be no worse, which needs a new cluster for each. The later samples are treated as having
 * no limit.
 */
export function splitIfDependent(series: Series, margin: Margin): readonly Series[] {
  const isSplit = series.hasAssertion ? dependsOnEarlier(series, margin) : isGrossAtFirst(series);
  if (!isSplit) return [series];
  const only = (isFirst: boolean): Series['of'] => ({
    baseline: series.of.baseline.filter((value) => value.isFirst === isFirst),
    candidate: series.of.candidate.filter((value) => value.isFirst === isFirst),
  });
  return [
    { ...series, part: 'first', of: only(true) },
    { ...series, part: 'later', of: only(false), hasAssertion: false },
  ];
}

/** With fewer later samples, the first one would often differ from all of them at random. */
const FEWEST_LATER = 3;

/**
 * Whether a fault has a different effect when it is repeated on the same cluster. That is assumed
 * if all first samples are longer, or all shorter, than all later ones: by more than the margin in
 * both arms, or by a factor of two in one. Causes include a client that remembers a dead server,
 * and a fail count. If an outlier was the cause, the first sample of the next cluster disproves it.
 */
function dependsOnEarlier({ of }: Series, margin: Margin): boolean {
  const twice = { share: Math.max(1, margin.share), ms: 2 * margin.ms };
  const [before, after] = [sideOfFirst(of.baseline, margin), sideOfFirst(of.candidate, margin)];
  const isInOne = [of.baseline, of.candidate].some((values) => sideOfFirst(values, twice));
  return isInOne || (before !== undefined && before === after);
}

function sideOfFirst(values: readonly Value[], margin: Margin): 'longer' | 'shorter' | undefined {
  const first = spansOf(values.filter(({ isFirst }) => isFirst));
  const later = spansOf(values.filter(({ isFirst }) => !isFirst));
  const isBeyond = (longer: readonly Span[], shorter: readonly Span[]): boolean =>
    longer.every((one) => shorter.every(({ atMost }) => one.atLeast > withMargin(margin, atMost)));
  if (first.length === 0 || later.length < FEWEST_LATER) return undefined;
  if (isBeyond(first, later)) return 'longer';
  return isBeyond(later, first) ? 'shorter' : undefined;
}

/**
 * Whether only a first sample is grossly worse. Times without a limit are too noisy for
 * `dependsOnEarlier`, but later samples must not hide such a first one. A long timeout appears this
 * way if clients then remember the dead server.
 */
function isGrossAtFirst({ measure, of }: Series): boolean {
  const isGross = ({ pair, span }: Value): boolean => {
    const before = of.baseline.find((value) => value.pair === pair)?.span;
    return (span?.atLeast ?? 0) > withMargin(GROSS.margin, before?.atMost ?? Number.NaN);
  };
  const first = of.candidate.filter(({ isFirst }) => isFirst);
  const later = of.candidate.filter(({ isFirst }) => !isFirst);
  return measure.unit === 'ms' && later.length > 0 && first.some(isGross) && !later.some(isGross);
}

import type { Span } from '../../statistics/sample.ts';
import { type Margin, withMargin } from './margin.ts';
import { GROSS } from './sequential-tests.ts';
import type { Series, Value } from './series.ts';

/** With fewer, the first sample would often stand out by chance. */
const FEWEST_LATER = 3;

/**
 * Splits a figure whose samples depend on each other. The first sample of each cluster must then be shown to be no worse,
 * which takes a new cluster for each. The later ones are watched.
 */
export function splitIfDependent(series: Series, margin: Margin): readonly Series[] {
  const isSplit = series.isClaimed ? dependsOnEarlier(series, margin) : isGrossAtFirst(series);
  if (!isSplit) return [series];
  const only = (isFirst: boolean): Series['of'] => ({
    baseline: series.of.baseline.filter((value) => value.isFirst === isFirst),
    candidate: series.of.candidate.filter((value) => value.isFirst === isFirst),
  });
  return [
    { ...series, part: 'first', of: only(true) },
    { ...series, part: 'later', of: only(false), isClaimed: false },
  ];
}

/**
 * Whether a fault costs something else on a cluster that has had it before: in either arm, every first sample lies beyond
 * every later one by more than the margin. A client that remembers a dead server does that, and so does a fail count.
 * If one outlier was the cause, the first sample of the next cluster disproves it.
 */
const dependsOnEarlier = ({ of }: Series, margin: Margin): boolean =>
  [of.baseline, of.candidate].some((values) => {
    const first = spansOf(values.filter(({ isFirst }) => isFirst));
    const later = spansOf(values.filter(({ isFirst }) => !isFirst));
    const isBeyond = (longer: readonly Span[], shorter: readonly Span[]): boolean =>
      longer.every((one) =>
        shorter.every(({ atMost }) => one.atLeast > withMargin(margin, atMost)),
      );
    if (first.length === 0 || later.length < FEWEST_LATER) return false;
    return isBeyond(first, later) || isBeyond(later, first);
  });

/**
 * Watched times are too noisy for that test. But later samples must not explain away a first one that is grossly worse:
 * that is how a long timeout shows, if clients then remember the dead server.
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

const spansOf = (values: readonly Value[]): readonly Span[] =>
  values.flatMap(({ span }) => span ?? []);

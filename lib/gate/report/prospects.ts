import { isSlower } from '../fitted-blow.ts';
import type { GateOutlook } from '../gate-report.ts';
import { isForetold } from '../is-foretold.ts';
import { timeOf } from '../predicted-times.ts';
import { withMargin } from '../verdict/margin.ts';
import { blowsWords } from './words.ts';

/** What to expect of the runs, for whoever reads the last lines alone. */
export function prospects({
  predictions,
  caveats,
  added = [],
  plan: { margin, outOfSight = [] },
}: Pick<GateOutlook, 'predictions' | 'caveats' | 'plan' | 'added'>): readonly string[] {
  if (!isForetold(caveats)) return [];
  const slower = predictions.filter(({ of }) => {
    const [before, after] = [timeOf(of.baseline), timeOf(of.candidate)];
    if (before === undefined || after === undefined) return false;
    // Another timer may decide the worst under both.
    const isLaterAtBest =
      after.minMs > withMargin(margin, before.minMs) && after.maxMs >= before.maxMs;
    return isLaterAtBest || isSlower(before, after, margin);
  });
  const more = outOfSight.length > 1 ? ` (and ${outOfSight.length - 1} more)` : '';
  return [
    ...(slower.length === 0 ? [] : [`foretold to be slower: ${blowsWords(slower)}`]),
    ...added.map((one) => `added to show it: ${one}`),
    ...(outOfSight.length === 0
      ? []
      : [`runs can fail it, but not pass it: ${outOfSight[0]}${more}`]),
  ];
}

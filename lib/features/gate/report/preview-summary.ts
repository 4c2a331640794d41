import { canPredict } from '../diff/can-predict.ts';
import { isSlower } from '../plan/added-fault.ts';
import { withMargin } from '../plan/margin.ts';
import { timeOf } from '../plan/predicted-times.ts';
import { formatFaults } from './format.ts';
import type { GatePreview } from './report.ts';

/** A summary of what to expect from the runs, for users who read only the last lines. */
export function previewSummary({
  predictions,
  caveats,
  added = [],
  plan: { margin, outOfSight = [] },
}: Pick<GatePreview, 'predictions' | 'caveats' | 'plan' | 'added'>): readonly string[] {
  if (!canPredict(caveats)) return [];
  const slower = predictions.filter(({ of }) => {
    const [before, after] = [timeOf(of.baseline), timeOf(of.candidate)];
    if (before === undefined || after === undefined) return false;
    // Another timer may determine the worst case in both arms.
    const isLaterAtBest =
      after.minMs > withMargin(margin, before.minMs) && after.maxMs >= before.maxMs;
    return isLaterAtBest || isSlower(before, after, margin);
  });
  const more = outOfSight.length > 1 ? ` (and ${outOfSight.length - 1} more)` : '';
  return [
    ...(slower.length === 0 ? [] : [`predicted to be slower: ${formatFaults(slower)}`]),
    ...added.map((one) => `scenario added to test it: ${one}`),
    ...(outOfSight.length === 0
      ? []
      : [`this change cannot pass, whatever the runs show: ${outOfSight[0]}${more}`]),
  ];
}

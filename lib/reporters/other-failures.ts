import { formatValue } from '../core/format-value.ts';
import type { Report } from '../core/report.ts';
import { worstOf } from './findings.ts';
import { formatFinding } from './format.ts';

/** Measures that have sentences of their own in the summary. */
const SUMMARISED: ReadonlySet<string> = new Set(['rto.all', 'lost-writes']);

/** The other failed assertions. A summary that left them out would be misleading. */
export function otherFailures({ verdict }: Report): readonly string[] {
  const failed = verdict.judgements.filter(
    (one) => one.verdict === 'fail' && !SUMMARISED.has(one.measure.name),
  );
  return [...Map.groupBy(failed, ({ measure }) => measure.name).values()].flatMap((same) => {
    const worst = worstOf(same.map(({ finding }) => finding));
    const [first] = same;
    if (worst === undefined || first === undefined) return [];
    const { measure, expectation } = first;
    const allowed =
      expectation.atMost === 0
        ? 'none allowed'
        : `limit ${formatValue(measure, expectation.atMost)}`;
    return [`${measure.name} ${formatFinding(measure, worst)} (${allowed})`];
  });
}

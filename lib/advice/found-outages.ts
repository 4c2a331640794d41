import type { Report } from '../core/report.ts';

/** How long one workload was away after one blow, at least. */
export interface FoundOutage {
  readonly blow: number;
  readonly workload: string;
  readonly ms: number;
}

/** The outages of a run, also those that had not ended. Of a blow in steps no formula is known. */
export const foundOutages = ({ measurements }: Report): readonly FoundOutage[] =>
  (measurements.find(({ measure }) => measure.name === 'rto.all')?.findings ?? []).flatMap(
    (finding) => {
      const { blow, step, workload } = finding.subject;
      if (finding.status === 'unknown' || step !== undefined) return [];
      const ms = finding.status === 'known' ? finding.value : finding.atLeast;
      return blow === undefined || workload === undefined || ms === 0
        ? []
        : [{ blow, workload, ms }];
    },
  );

/** What speaks against going by them. A run that fails may have doubts, too. */
export const doubtOf = ({ verdict: { kind, because, doubts } }: Report): string | undefined =>
  kind === 'pass' || kind === 'fail' ? doubts[0] : because;

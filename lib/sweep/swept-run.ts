import type { Report } from '../core/report.ts';
import type { VerdictKind } from '../core/verdict.ts';
import { type TrialFinding, trialFindings } from '../statistics/trial-findings.ts';

/** What a sweep keeps of a run. */
export interface SweptRun {
  /** Undefined where it could not begin. */
  readonly folder: string | undefined;
  readonly verdict: VerdictKind;
  readonly because: string;
  /** Where in the period its blow fell; undefined where none fell, or no tick was seen. */
  readonly moment: { readonly ms: number; readonly resolutionMs: number } | undefined;
  readonly findings: readonly TrialFinding[];
}

const DRAWN = ['rto.all', 'lost-writes', 'rpo'];

/** @param afterMs the moment that it was aimed at, which counts where no tick can be seen */
export function sweptRun(report: Report, afterMs: number, folder: string): SweptRun {
  const { history, verdict, measurements } = report;
  const [blow] = history.events.of('blow');
  const [harm] = history.events.of('injected');
  const asAimed = blow &&
    harm && {
      ms: afterMs,
      resolutionMs: Math.ceil(Math.abs(harm.t - blow.t) + harm.uncertaintyMs),
    };
  const isJudged = verdict.kind !== 'error' && verdict.kind !== 'skipped';
  const drawn = DRAWN.flatMap((name) =>
    measurements.filter(({ measure, findings }) => measure.name === name && findings.length > 0),
  );
  return {
    ...{ folder, verdict: verdict.kind, because: verdict.because },
    moment: history.header.schedule[0]?.tick === undefined ? asAimed : harm?.sinceTick,
    findings: isJudged ? drawn.flatMap(({ measure }) => trialFindings(measure, report)) : [],
  };
}

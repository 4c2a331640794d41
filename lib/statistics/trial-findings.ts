import { cautionOf, excuseOf } from '../core/caution.ts';
import type { Finding, Measure, Subject } from '../core/measure.ts';
import type { Report } from '../core/report.ts';
import { judge } from '../core/verdict.ts';
import type { Span } from './sample.ts';

/** What a measure found in one run, and between which bounds the truth lies. */
export interface TrialFinding {
  readonly measure: Pick<Measure, 'name' | 'unit' | 'kind'>;
  readonly subject: Subject;
  readonly finding: Finding;
  /** Undefined where nothing can be concluded from it. */
  readonly span: Span | undefined;
  /** Why the span is wider than the finding, or why there is none. */
  readonly caution: string;
}

export const brief = ({ name, unit, kind }: Measure): TrialFinding['measure'] => ({
  name,
  unit,
  kind,
});

/** As judged: with the resolution that they have under a slow harness, and with every doubt. */
export function trialFindings(
  measure: Measure,
  { history, verdict }: Report,
): readonly TrialFinding[] {
  const anything = [{ measure: measure.name, atMost: Number.POSITIVE_INFINITY }];
  const { doubts } = verdict;
  const { judgements } = judge({ history, measures: [measure], doubts, expect: anything });
  return judgements.map(({ finding }) => {
    const doubt = doubtOf(measure, finding, { history, verdict });
    const excuse = excuseOf(measure, finding, history);
    return {
      measure: brief(measure),
      subject: finding.subject,
      finding,
      span: doubt === undefined ? spanOf(finding, excuse?.upToMs ?? 0) : undefined,
      caution: doubt ?? excuse?.because ?? '',
    };
  });
}

function doubtOf(
  measure: Measure,
  finding: Finding,
  { history, verdict }: Pick<Report, 'history' | 'verdict'>,
): string | undefined {
  if (finding.status === 'unknown') return finding.reason;
  // A loss is evidence in itself, whatever else went wrong.
  if (measure.kind === 'safety' && isSeen(finding)) return undefined;
  const [doubt] = verdict.doubts;
  if (doubt !== undefined) return doubt;
  const caution = cautionOf(measure, finding, history);
  return caution.kind === 'doubtful' ? caution.because : undefined;
}

const isSeen = (finding: Finding): boolean =>
  finding.status === 'censored' || (finding.status === 'known' && finding.value > 0);

/** A machine that was slow can make a time longer and not shorter: it lowers the lower end alone. */
function spanOf(finding: Finding, excusedMs: number): Span | undefined {
  switch (finding.status) {
    case 'unknown':
      return undefined;
    case 'censored':
      return {
        atLeast: Math.max(0, finding.atLeast - finding.resolution - excusedMs),
        atMost: Number.POSITIVE_INFINITY,
      };
    case 'known':
      return {
        atLeast: Math.max(0, finding.value - finding.resolution - excusedMs),
        atMost: finding.value + finding.resolution,
      };
  }
}

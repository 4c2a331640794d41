import type { History } from '../../core/history/events.ts';
import { withPagePaths } from '../../core/pages.ts';
import type { Judgement, Verdict } from '../../core/verdict/verdict.ts';
import { logExplanationLines } from '../logs/explain.ts';
import { downLines } from '../text/down-nodes.ts';
import { evidenceLines } from '../text/evidence.ts';
import { formatFinding, formatSubject, symbols } from '../text/format.ts';
import type { Judged } from './matcher-input.ts';

export interface MatcherOutcome {
  /** After 'expected' or 'expected not': `to lose nothing`. */
  readonly statement: string;
  readonly verdict: Verdict;
  readonly isNot: boolean;
}

/**
 * The failure message of a matcher: the verdict, the findings with their events, the reasons for an
 * inconclusive run, and the replay command.
 */
export function explain(
  { report, page }: Judged,
  { statement, verdict, isNot }: MatcherOutcome,
): string {
  const { history } = report;
  const { header } = history;
  return [
    `${header.scenario}: expected${isNot ? ' not' : ''} ${statement}`,
    `${symbols[verdict.kind]} ${verdict.kind}: ${verdict.because}`,
    ...(isConclusive(verdict) ? [] : ['  this proves neither the assertion nor its negation']),
    '',
    ...decidingJudgements(verdict).flatMap((judgement) => findingLines(history, judgement)),
    ...downLines(history),
    ...logExplanationLines({ ...report, verdict }),
    ...reasonsToShow(verdict).map((reason) => `inconclusive: ${reason}`),
    ...(verdict.hint === undefined ? [] : [`next:   ${withPagePaths(verdict.hint)}`]),
    `repeat: ${header.replay}`,
    ...(page === undefined ? [] : [`report: ${page}`]),
  ].join('\n');
}

/** Whether a verdict says anything about the system under test. */
export const isConclusive = ({ kind }: Verdict): boolean => kind === 'pass' || kind === 'fail';

/** The judgements that determined the verdict. Empty if nothing was judged. */
const decidingJudgements = ({ kind, judgements }: Verdict): readonly Judgement[] =>
  judgements.filter(({ verdict }) => verdict === kind);

const reasonsToShow = ({ kind, inconclusiveReasons }: Verdict): readonly string[] =>
  kind === 'error' || kind === 'skipped' ? [] : inconclusiveReasons;

function findingLines(history: History, { measure, finding, verdict }: Judgement): string[] {
  const found = [formatFinding(measure, finding), finding.note].filter((text) => text !== '');
  const subject = formatSubject(finding.subject, history);
  return [
    `${symbols[verdict]} ${measure.name}${subject === '' ? '' : ` of ${subject}`}: ${found.join('; ')}`,
    ...evidenceLines(history, finding.evidence).map((event) => `    ${event}`),
  ];
}

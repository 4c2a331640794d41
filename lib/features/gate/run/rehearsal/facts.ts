import { isExcepted } from '../../../../core/cluster/health-check.ts';
import { anyFailed } from '../../../../core/history/step-result.ts';
import { downNodesIn, nameOf } from '../../../../core/verdict/down-nodes.ts';
import { judge } from '../../../../core/verdict/judge.ts';
import { amountOf } from '../../../../core/verdict/measure.ts';
import type { Report } from '../../../../core/verdict/report.ts';
import { unhealthyPartsIn } from '../../../../core/verdict/unhealthy.ts';
import type { Problem, RehearsalFacts } from '../../verdict/rehearsal/facts.ts';
import { confinementIn, runGapIn } from '../../verdict/run-gap.ts';
import {
  exceededLimits,
  findingsOf,
  mayBeLockedOut,
  problemsIn,
  reachedIn,
  resultsOf,
  systemOf,
} from './problems.ts';

/** What a run has shown that begins with the step `apply`. */
export function rehearsalFactsOf(given: Report): RehearsalFacts {
  const report = allowingDownTargets(given);
  const { history } = report;
  const { header, events } = history;
  const reached = reachedIn(history);
  const isJudged = !['error', 'skipped'].includes(report.verdict.kind) && reached >= 0;
  const seen = isJudged && confinementIn(report.verdict) === undefined ? problemsIn(report) : [];
  const runGap = runGapIn(report.verdict);
  const excused = seen.filter(({ kind }) => runGap && (kind === 'health' || kind === 'step'));
  const problems = seen.filter((one) => !excused.includes(one));
  const excuse = excused[0] && `${excused[0].words}, but ${runGap}`;
  const oldData = findingsOf(report, 'lost-old-data');
  const changed = (how: 'recreated' | 'removed'): readonly string[] =>
    resultsOf(history, 0).flatMap((one) => (one[how] ?? []).map((its) => `${one.machine}/${its}`));
  const ailing = [
    ...downNodesIn(history).map(nameOf),
    ...unhealthyPartsIn(history).map(({ name }) => name),
  ];
  const isStuck =
    header.schedule[reached]?.fault === 'apply' &&
    !anyFailed(resultsOf(history, reached)) &&
    events.of('steadiness').some(({ index, steady }) => index === reached + 1 && !steady);
  return {
    problems,
    reached: isJudged ? reached : -1,
    ...(isStuck && { isStuck }),
    doubt: isJudged ? (excuse ?? doubtOf(report, problems)) : report.verdict.because,
    unread: Object.fromEntries(
      [...findingsOf(report, 'lost-writes'), ...oldData].flatMap((one) =>
        one.status === 'known'
          ? []
          : [
              [
                systemOf(one, history),
                one.status === 'unknown'
                  ? one.reason
                  : `more writes may be lost than were counted (${one.note})`,
              ],
            ],
      ),
    ),
    kept: oldData
      .filter((one) => one.status === 'known' && one.value === 0 && !one.notApplicable)
      .map((one) => systemOf(one, history)),
    refused: [
      ...events.of('filled').filter(({ error }) => error !== undefined),
      ...events
        .of('data-check')
        .filter(({ pass, tallies }) => pass === 'first' && tallies.some((one) => one.unknown)),
    ].map(({ system }) => system),
    recreated: changed('recreated'),
    orphaned: resultsOf(history, 0).flatMap(({ newStorage = [], unnamedStorage = [] }) => [
      ...newStorage,
      ...unnamedStorage,
    ]),
    downtime: findingsOf(report, 'longest-outage')
      .filter((one) => one.subject.faultIndex === 0 && one.status !== 'unknown')
      .map((one) => ({ workload: one.subject.workload ?? '', ms: amountOf(one) }))
      .filter(({ ms }) => ms > 0),
    added: resultsOf(history, 0).flatMap(({ machine, added, recreated }) =>
      // Only Compose names new containers. Otherwise the whole host is new.
      recreated ? (added ?? []) : added ? machine : [],
    ),
    gone: [
      ...new Set([
        ...changed('removed'),
        ...ailing.filter((name) => isExcepted(name, header.mayStayUnhealthy)),
      ]),
    ],
  };
}

/** The power cut of a rehearsal counts even if a service was already down. */
function allowingDownTargets(report: Report): Report {
  const { history, measurements, verdict } = report;
  const isComplete = reachedIn(history) === history.header.schedule.length - 1;
  if (!isComplete || verdict.inconclusiveReasons.length === 0) return report;
  const gaps = verdict.gaps.filter(({ code }) => code !== 'not-injected');
  const measures = measurements.map(({ measure }) => measure);
  return { ...report, verdict: judge({ history, measures, gaps }) };
}

function doubtOf(report: Report, problems: readonly Problem[]): string | undefined {
  const { verdict, history } = report;
  const lockedOut = exceededLimits(report).find(({ finding }) => mayBeLockedOut(finding, history));
  const { kind, because, inconclusiveReasons, judgements } = verdict;
  // `unread` has those reasons, because they do not matter for a cache.
  const isAboutData = judgements.some(
    (one) => one.verdict === 'unknown' && one.measure.kind === 'safety',
  );
  const isExplained = kind === 'pass' || problems.length > 0 || (kind === 'unknown' && isAboutData);
  return (
    inconclusiveReasons[0] ??
    confinementIn(report.verdict) ??
    (problems.some((one) => one.kind === 'step') ? 'a step has failed' : undefined) ??
    (lockedOut &&
      `${lockedOut.because}, but its clients got their new login only at the end of that step`) ??
    judgements.find((one) => one.verdict === 'unknown' && one.measure.name === 'longest-outage')
      ?.because ??
    (isExplained ? undefined : because)
  );
}

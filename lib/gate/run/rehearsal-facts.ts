import { shortList } from '../../core/text/wording.ts';
import type { History } from '../../history/events.ts';
import {
  anyFailed,
  placeOfResult,
  type StepResult,
  serviceOfMount,
} from '../../history/step-result.ts';
import { lossesByFault } from '../../judge/measures/durability/lost-to-fault.ts';
import { downNodesIn, howDown, nameOf } from '../../judge/verdict/down-nodes.ts';
import { withSubject } from '../../judge/verdict/format-subject.ts';
import { formatValue } from '../../judge/verdict/format-value.ts';
import { type Gap, mayHaveCaused } from '../../judge/verdict/gap.ts';
import { busyHostIn } from '../../judge/verdict/host-overload.ts';
import { judge } from '../../judge/verdict/judge.ts';
import { amountOf, type Finding, type Measure } from '../../judge/verdict/measure.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { describeUnhealthy, unhealthyPartsIn } from '../../judge/verdict/unhealthy.ts';
import { ailingIn } from '../../judge/verdict/waivers.ts';
import { isExcepted } from '../../model/cluster/health-check.ts';
import { figureOf, LOSS_MEASURES } from '../verdict/outcome.ts';
import { isDamage } from '../verdict/regressions.ts';
import type { Problem, RehearsalFacts } from '../verdict/rehearsal/facts.ts';
import { causesIn } from '../verdict/run-gap.ts';

/** The facts of a rehearsal or a control, which is a run that begins with the step `apply`. */
export function rehearsalFactsOf(given: Report): RehearsalFacts {
  const report = allowingDownTargets(given);
  const { history } = report;
  const { header, events } = history;
  const reached = reachedIn(history);
  const isJudged = !['error', 'skipped'].includes(report.verdict.kind) && reached >= 0;
  const seen = isJudged ? problemsIn(report) : [];
  const causeOf = (problem: Problem): Gap | undefined =>
    causesIn(report.verdict).find((gap) => mayHaveCaused(gap, { kind: kindOf(problem) }, {}));
  const problems = seen.filter((one) => causeOf(one) === undefined);
  const excused = seen.find(causeOf);
  const excuse = excused && `${excused.words}, but ${causeOf(excused)?.because}`;
  const oldData = findingsOf(report, 'lost-old-data');
  const changed = (how: 'recreated' | 'removed'): readonly string[] =>
    resultsOf(history, 0).flatMap((one) => (one[how] ?? []).map((its) => `${one.machine}/${its}`));
  const isStuck =
    header.schedule[reached]?.fault === 'apply' &&
    !anyFailed(resultsOf(history, reached)) &&
    events
      .of('steadiness')
      .some(({ index, steady, missedEvent }) => index === reached + 1 && !steady && !missedEvent);
  return {
    problems,
    reached: isJudged ? reached : -1,
    ...(isStuck && { isStuck }),
    doubt: isJudged ? (excuse ?? whyInconclusive(report, problems)) : report.verdict.because,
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
        ...ailingIn(history).filter((name) => isExcepted(name, header.mayStayUnhealthy)),
      ]),
    ],
  };
}

const kindOf = ({ kind }: Problem): Measure['kind'] =>
  ['health', 'step', 'outage'].includes(kind) ? 'timing' : 'safety';

/** The power cut of a rehearsal counts even if a service was already down. */
function allowingDownTargets(report: Report): Report {
  const { history, measurements, verdict } = report;
  const isComplete = reachedIn(history) === history.header.schedule.length - 1;
  if (!isComplete || verdict.inconclusiveReasons.length === 0) return report;
  const gaps = verdict.gaps.filter(({ code }) => code !== 'not-injected');
  const measures = measurements.map(({ measure }) => measure);
  return { ...report, verdict: judge({ history, measures, gaps }) };
}

function whyInconclusive(report: Report, problems: readonly Problem[]): string | undefined {
  const { verdict, history } = report;
  const lockedOut = exceededLimits(report).find(({ finding }) => mayBeLockedOut(finding, history));
  const { kind, because, inconclusiveReasons, judgements } = verdict;
  const open = judgements.filter((one) => one.verdict === 'unknown');
  // `unread` has those reasons.
  const isAboutData = open.some(({ measure }) => OF_DATA.includes(measure.name));
  const isExplained = kind === 'pass' || problems.length > 0 || (kind === 'unknown' && isAboutData);
  return (
    inconclusiveReasons[0] ??
    (problems.some((one) => one.kind === 'step') ? 'a step has failed' : undefined) ??
    (lockedOut &&
      `${lockedOut.because}, but its clients got their new login only at the end of that step`) ??
    open.find(
      ({ measure: { name, kind } }) =>
        name === 'longest-outage' || (kind === 'safety' && !OF_DATA.includes(name)),
    )?.because ??
    (isExplained ? undefined : because)
  );
}

/** All that went wrong in a rehearsal or a control. A failed step is first, because it explains the rest. */
const problemsIn = (report: Report): readonly Problem[] => [
  ...failedSteps(report.history),
  ...lostOldData(report),
  ...lostWrites(report),
  ...otherDamage(report),
  ...unnamedVolumes(report.history),
  ...unhealthyServices(report.history),
  ...longOutages(report),
];

/** The position of the last entry that was run and proven, as all before it were. -1 if there is none. */
function reachedIn({ header, events }: History): number {
  const isDone = (index: number): boolean =>
    [events.of('injected'), events.of('healed')].every((all) => {
      const own = all.filter((one) => one.index === index);
      const proofs = own.flatMap((one) => one.proofs);
      return own.length > 0 && proofs.every(({ holds, alreadyDown }) => holds || alreadyDown);
    });
  const missing = header.schedule.findIndex((_, index) => !isDone(index));
  return (missing === -1 ? header.schedule.length : missing) - 1;
}

const resultsOf = ({ events }: History, index: number): readonly StepResult[] =>
  events.of('healed').flatMap((one) => (one.index === index ? (one.results ?? []) : []));

const findingsOf = ({ measurements }: Report, name: string): readonly Finding[] =>
  measurements.find(({ measure }) => measure.name === name)?.findings ?? [];

const systemOf = ({ subject }: Finding, { header }: History): string =>
  subject.system ?? header.workloads.find(({ name }) => name === subject.workload)?.system ?? '';

/** `the power cut`. */
function entryAt({ header: { schedule } }: History, at: number): string {
  const kind = schedule[at]?.fault;
  if (kind === 'apply') return at === 0 ? 'the release' : 'the rollback';
  const isBack = schedule.slice(1, at).some(({ fault }) => fault === 'apply');
  const entry = kind === 'power-cycle' ? 'the power cut' : 'the recovery runbook';
  return `${entry} that followed the ${isBack ? 'rollback' : 'release'}`;
}

/**
 * Whether a step's result is deterministic. After a boot, or if several containers are recreated at
 * once, it depends on the order in which the services start.
 */
const isOrderly = (history: History, at: number): boolean =>
  history.header.schedule[at]?.fault === 'apply' &&
  resultsOf(history, at).flatMap(({ recreated = [] }) => recreated).length <= 1;

const failedSteps = (history: History): readonly Problem[] =>
  history.header.schedule.slice(0, reachedIn(history) + 1).flatMap((_, at): readonly Problem[] => {
    const failed = resultsOf(history, at).find(({ failure }) => failure !== undefined);
    if (failed === undefined) return [];
    const words = `${entryAt(history, at)} failed on ${placeOfResult(failed)}: ${failed.failure}`;
    const isCertain = isOrderly(history, at) && !failed.timedOut;
    return [{ kind: 'step', of: '', at, words, isCertain }];
  });

const isAboveZero = (one: Finding): boolean => one.status !== 'unknown' && amountOf(one) > 0;

function lostOldData(report: Report): readonly Problem[] {
  const { history } = report;
  return findingsOf(report, 'lost-old-data')
    .filter(isAboveZero)
    .map((one) => ({
      kind: 'old data',
      of: systemOf(one, history),
      at: 0,
      words: `after ${entryAt(history, reachedIn(history))}, ${one.note}${newStorageIn(history)}`,
      amount: amountOf(one),
      isCertain: true,
    }));
}

function newStorageIn(history: History): string {
  const all = resultsOf(history, 0).flatMap(({ newStorage = [] }) => newStorage);
  return all.length === 0 ? '' : `; the release gave other storage to ${shortList(all)}`;
}

/** A loss that cannot be attributed to one step is reported for both the first and the last step. */
function lostWrites(report: Report): readonly Problem[] {
  const { history } = report;
  const reached = reachedIn(history);
  return findingsOf(report, 'lost-writes')
    .filter(isAboveZero)
    .flatMap((one) => {
      const { workload = '' } = one.subject;
      const divided = lossesByFault(history, workload);
      const losses = divided ?? new Map([reached, 0].map((at) => [at, amountOf(one)]));
      return [...losses]
        .filter(([at, amount]) => amount > 0 && !(divided && isKnownLoss(at, report)))
        .map(([at, amount]): Problem => {
          const when = divided
            ? `in ${entryAt(history, at)}`
            : `after ${entryAt(history, reached)}`;
          return {
            kind: 'writes',
            of: systemOf(one, history),
            group: workload,
            at,
            words: `${when}, ${workload} lost ${amount.toLocaleString('en')} of its acknowledged writes${newStorageIn(history)}`,
            amount,
            isCertain: isOrderly(history, divided ? at : reached),
          };
        });
    });
}

/**
 * A loss in the blackout needs no control if the baseline accepts its amount. The samples still
 * compare such losses.
 */
function isKnownLoss(at: number, { history, verdict }: Report): boolean {
  const isOfWrites = (name: string): boolean => LOSS_MEASURES.includes(name);
  const waivers = (verdict.waivers ?? []).filter(({ measure }) => isOfWrites(measure));
  return (
    history.header.schedule[at]?.fault !== 'apply' &&
    waivers.length > 0 &&
    waivers.every(({ atMost }) => atMost !== undefined) &&
    verdict.judgements.every((one) => !isOfWrites(one.measure.name) || one.verdict === 'pass')
  );
}

const OF_DATA: readonly string[] = ['lost-writes', 'lost-old-data'];

/** Wrong data and split brain, waived or not. */
const otherDamage = ({ history, measurements }: Report): readonly Problem[] =>
  measurements
    .filter((one) => isDamage(one) && !OF_DATA.includes(one.measure.name))
    .flatMap(({ measure, findings }) =>
      findings
        .filter((one) => isAboveZero(one) && (one.harmless ?? one.notApplicable) === undefined)
        .map((one): Problem => {
          const amount = amountOf(one);
          const what = withSubject(
            `${measure.name} is ${formatValue(measure, amount)}`,
            one.subject,
          );
          return {
            kind: 'damage',
            of: systemOf(one, history),
            group: figureOf({ measure, subject: one.subject }),
            at: 0,
            words: `after ${entryAt(history, reachedIn(history))}, ${what}`,
            amount,
            unit: measure.unit,
            isCertain: false,
          };
        }),
    );

/** Compose hands the old volume to the new container, so the loss would come only after the run. */
const unnamedVolumes = (history: History): readonly Problem[] =>
  resultsOf(history, 0)
    .flatMap(({ machine, unnamedStorage = [] }) =>
      unnamedStorage.filter((mount) => groupOf(`${machine}/${serviceOfMount(mount)}`, history)),
    )
    .map((of) => ({
      kind: 'storage',
      of,
      at: 0,
      words: `after the release, ${of} is an anonymous volume, so the next \`docker compose down\` orphans its data`,
      isCertain: true,
    }));

function unhealthyServices(history: History): readonly Problem[] {
  const at = reachedIn(history);
  // An entry that is not proven may have left anything behind.
  if (history.events.of('injection').some(({ index }) => index > at)) return [];
  const [orderly, isQuiet] = [isOrderly(history, at), busyHostIn(history) === undefined];
  return [
    ...downNodesIn(history).map((node) => ({
      of: nameOf(node),
      group: node.notRestarted === undefined ? groupOf(nameOf(node), history) : undefined,
      what: `${nameOf(node)} stayed down: ${howDown(node)}`,
      isCertain:
        node.notRestarted !== undefined || (orderly && (isQuiet || node.state === 'exited')),
    })),
    ...unhealthyPartsIn(history).map((part) => ({
      of: part.name,
      what: describeUnhealthy(part),
      isCertain: orderly && isQuiet,
    })),
  ]
    .filter(({ of }) => !isExcepted(of, history.header.mayStayUnhealthy))
    .map(({ what, ...rest }) => ({
      ...rest,
      kind: 'health',
      at,
      words: `after ${entryAt(history, at)}, ${what}`,
    }));
}

function groupOf(path: string, { header }: History): string | undefined {
  const workload = header.workloads.find(({ nodes }) => nodes?.includes(path));
  return workload && `${workload.system}/redundancy`;
}

const exceededLimits = ({ verdict }: Report): Report['verdict']['judgements'] =>
  verdict.judgements.filter(
    (one) => one.measure.name === 'longest-outage' && one.verdict === 'fail',
  );

/**
 * The clients get a new login only at the end of a step. The user's own may get it sooner, and have
 * no such outage.
 */
const mayBeLockedOut = (finding: Finding, history: History): boolean =>
  resultsOf(history, finding.subject.faultIndex ?? 0).some(({ newLogins }) =>
    newLogins?.includes(systemOf(finding, history)),
  );

const longOutages = (report: Report): readonly Problem[] =>
  exceededLimits(report)
    .filter(({ finding }) => !mayBeLockedOut(finding, report.history))
    .map(({ finding, because }) => {
      const { history } = report;
      const { workload: of = '', faultIndex: at = 0 } = finding.subject;
      const words = `${of} was down for too long in ${entryAt(history, at)}: ${because}`;
      const [amount, isCertain] = [amountOf(finding), isOrderly(history, at)];
      return { kind: 'outage', of, at, words, amount, isCertain };
    });

import { sum } from '../../core/lists.ts';
import { historyOf } from '../../history/event-log.ts';
import type { History } from '../../history/events.ts';
import type { Header } from '../../history/format/header.ts';
import type { HistoryEvent } from '../../history/history.ts';
import { lossesByFault, writesAtStake } from '../../judge/measures/durability/lost-to-fault.ts';
import { measures } from '../../judge/measures/index.ts';
import type { TrialFinding } from '../../judge/statistics/trial-findings.ts';
import type { Gap } from '../../judge/verdict/gap.ts';
import { gapsOf } from '../../judge/verdict/gaps/of-run.ts';
import { judge } from '../../judge/verdict/judge.ts';
import { measured } from '../../judge/verdict/measure.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { recoveryMeasures } from '../plan/repetition.ts';
import type { GateRun, RunKey } from '../verdict/gate-run.ts';
import {
  type AssertionResult,
  aboutFault,
  filterResults,
  isAboveZero,
  isLoss,
  isSame,
  type Results,
  type Sample,
} from '../verdict/outcome.ts';
import { gateRunOf } from './from-report.ts';

interface SampledRun {
  readonly key: RunKey;
  /** The samples as they were reported while the cluster was running, in order. */
  readonly samples: readonly Sample[];
  readonly folder?: string;
}

/**
 * The result of a run that took many samples, after its final read. Each loss is attributed to the
 * sample that caused it. A failure that the samples account for is removed from the run, so that it
 * counts only once.
 */
export function sampledRunOf(report: Report, { key, samples, folder }: SampledRun): GateRun {
  const run = gateRunOf(ignoringUnprovenFaults(report), key, folder);
  const losses = run.findings.filter(isLoss);
  const attributed = losses.map((loss) => attribute(loss, run.assertions, report.history));
  const whole = samples.map((sample, index): Sample => {
    const final = run.samples.find(({ fault }) => fault === index) ?? NOTHING;
    const added = [
      filterResults(final, ({ measure }) => !LIVE_MEASURES.includes(measure.name)),
      ...attributed.map((lossOf) => lossOf(index)),
    ].map((shown) => aboutFault(shown, sample.fault));
    // A fault that is not proven can show a failure, but not its absence.
    const counts = (isFailure: boolean): boolean => sample.isProven || isFailure;
    const assertions = added
      .flatMap((one) => one.assertions)
      .filter((one) => counts(one.verdict === 'fail'));
    const findings = added.flatMap((one) => one.findings).filter((one) => counts(isAboveZero(one)));
    return {
      ...sample,
      assertions: [...sample.assertions, ...assertions],
      findings: [...sample.findings, ...findings],
    };
  });
  const inSamples = whole
    .flatMap(({ findings }) => findings.filter(isAboveZero))
    .map(({ measure, subject: { faultIndex: _, ...subject } }) => ({ measure, subject }));
  const ofRun = {
    assertions: run.assertions,
    findings: run.findings.map((one) =>
      isLoss(one) ? withStake(one, sum(stakesOf(one, report.history))) : one,
    ),
  };
  return {
    ...run,
    verdict: report.verdict.kind,
    because: reasonOf(report),
    samples: whole,
    totals: filterResults(ofRun, (one) => inSamples.some((found) => isSame(found, one))),
    ...filterResults(ofRun, (one) => !inSamples.some((found) => isSame(found, one))),
  };
}

/**
 * The reason of a run's verdict. Limits arrive with each fault, so a run without a fault has no
 * assertions.
 */
function reasonOf({ history, verdict }: Report): string {
  const { kind, judgements, inconclusiveReasons, because } = verdict;
  const isUnjudged = kind === 'unknown' && judgements.length + inconclusiveReasons.length === 0;
  return isUnjudged && history.events.of('ordered').length === 0
    ? 'no fault was injected into this cluster'
    : because;
}

const NOTHING: Results = { assertions: [], findings: [] };

const stakesOf = (loss: TrialFinding, history: History): readonly number[] =>
  isAboveZero(loss) ? writesAtStake(history, loss.subject.workload ?? '') : [];

/**
 * Records how many writes could be lost; see `atEqualStakes`. A larger loss has another cause, and
 * counts in full.
 */
const withStake = (loss: TrialFinding, atStake = 0): TrialFinding =>
  isAboveZero(loss) && (loss.span?.atMost ?? 0) <= atStake ? { ...loss, atStake } : loss;

/**
 * Judges the run again, ignoring unproven faults. Each sample records whether its own fault was
 * proven, and the final read is valid either way.
 */
function ignoringUnprovenFaults({ history, measurements }: Report): Report {
  const gaps = gapsOf({
    ...history,
    header: { ...history.header, schedule: [] },
  });
  const measures = measurements.map(({ measure }) => measure);
  return {
    history,
    measurements,
    verdict: judge({ history, measures, gaps }),
  };
}

/** The part of a workload's lost writes that each sample caused; nothing if that can't be determined. */
function attribute(
  loss: TrialFinding,
  assertions: readonly AssertionResult[],
  history: History,
): (index: number) => Results {
  const { subject, span, finding } = loss;
  const counts = span && lossesByFault(history, subject.workload ?? '');
  const stakes = stakesOf(loss, history);
  return (index) => {
    const value = counts?.get(index);
    if (value === undefined || finding.status !== 'known') return NOTHING;
    const because = `lost-writes is ${value}, expected none`;
    return {
      findings: [
        withStake(
          {
            ...loss,
            finding: { ...finding, value, note: '' },
            span: { atLeast: value, atMost: value },
          },
          stakes[index],
        ),
      ],
      assertions: assertions
        .filter((assertion) => isSame(assertion, loss))
        // One that holds for the whole run, by a waiver, holds for each sample.
        .map((assertion) =>
          assertion.verdict === 'pass'
            ? assertion
            : { ...assertion, because, verdict: value > 0 ? 'fail' : 'pass' },
        ),
    };
  };
}

/** The measures that are available without a final read. */
const LIVE_MEASURES: readonly string[] = [...recoveryMeasures, 'two-primaries'];

/**
 * Judges the events since the last recovery as a run with one fault. An unproven fault or a briefly
 * slow host then invalidates one sample, not the whole run.
 *
 * @param causes the gaps of the run, which only the events of its first sample have
 */
export function sampleReport(
  header: Header,
  events: readonly HistoryEvent[],
  causes: readonly Gap[] = [],
): Report {
  const now = events.reduce((latest, { t }) => Math.max(latest, t), 0);
  const history = historyOf({ ...header, expect: header.expect.filter(isLive) }, [
    { t: events[0]?.t ?? 0, type: 'steadiness', steady: true, detail: 'recovered' },
    ...withWholeOperations(events, header, now).map(asFirstFault),
    { t: now, type: 'end', outcome: 'complete' },
  ]);
  const live = measures.filter(({ name }) => LIVE_MEASURES.includes(name));
  return {
    history,
    measurements: live.map((measure) => ({ measure, findings: measured(measure, history) })),
    verdict: judge({ history, measures: live, gaps: [...causes, ...gapsOf(history)] }),
  };
}

const isLive = ({ measure }: Header['expect'][number]): boolean => LIVE_MEASURES.includes(measure);

/** Drops responses to earlier operations, and pending operations whose deadline has not passed. */
function withWholeOperations(
  events: readonly HistoryEvent[],
  { workloads }: Header,
  now: number,
): readonly HistoryEvent[] {
  const idsOf = (types: readonly string[]) =>
    new Set(events.flatMap((event) => (types.includes(event.type) ? operationOf(event) : [])));
  const [begun, answered] = [idsOf(['invoke']), idsOf(['ok', 'fail', 'info'])];
  const deadlines = new Map(workloads.map(({ name, deadlineMs }) => [name, deadlineMs]));
  return events.filter((event) => {
    const [operation] = operationOf(event);
    if (operation === undefined) return event.type !== 'log';
    if (event.type !== 'invoke') return begun.has(operation);
    return answered.has(operation) || now - event.due > (deadlines.get(event.workload) ?? 0);
  });
}

const operationOf = (event: HistoryEvent): readonly string[] =>
  'id' in event ? [`${event.id} ${event.workload}`] : [];

function asFirstFault(event: HistoryEvent): HistoryEvent {
  if (event.type !== 'ordered') return 'index' in event ? { ...event, index: 0 } : event;
  const expect = (event.expect ?? []).filter(isLive).map((one) => ({ ...one, blow: 0 }));
  return { ...event, index: 0, expect };
}

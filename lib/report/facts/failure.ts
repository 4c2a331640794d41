import type { History } from '../../history/events.ts';
import { downNodesIn, nameOf } from '../../judge/verdict/down-nodes.ts';
import { amountOf } from '../../judge/verdict/measure.ts';
import type { MeasuredFinding, Report } from '../../judge/verdict/report.ts';
import { unhealthyPartsIn } from '../../judge/verdict/unhealthy.ts';
import type { Judgement } from '../../judge/verdict/verdict.ts';
import { type GoodPeriods, goodPeriodsOf } from './contrast.ts';
import { type Periods, periodsOf } from './periods.ts';

/** What went wrong in a run, as far as its explanation needs to know. */
export interface Failure {
  /** The measures that exceeded a limit. */
  readonly measures: readonly string[];
  readonly periods: Periods;
  readonly good: readonly GoodPeriods[];
  /** What was down or unhealthy at the end, as machine/service or system/part. */
  readonly unrecovered: readonly string[];
  /** The systems whose measures failed, as far as that is known. */
  readonly affected: readonly string[];
  /** The systems that had load of their own, and no problem with it. */
  readonly unaffected: readonly string[];
}

const failures = new WeakMap<Report, Failure | undefined>();

/** Undefined unless a limit was exceeded, the run left damage, or the cluster was not steady. */
export const failureOf = (report: Report): Failure | undefined =>
  failures.getOrInsertComputed(report, findFailure);

function findFailure(report: Report): Failure | undefined {
  const { history, verdict, reference } = report;
  const exceeded = reference?.worse ? [reference.worse] : verdict.judgements.filter(isExceeded);
  if (exceeded.length === 0 && verdict.damage === undefined && !wasUnsteady(history))
    return undefined;
  const { workloads, topology } = history.header;
  const failed = likeliest(exceeded.flatMap((one) => byFault(one, report)));
  const all = periodsOf(history, failed);
  const similar = nearlyAsBad(failed, report);
  const periods = {
    ...all,
    good: all.good.filter(({ injection }) => !similar.has(`${injection.index}.${injection.step}`)),
  };
  const unrecovered = [
    ...downNodesIn(history).map(nameOf),
    ...unhealthyPartsIn(history).map(({ name }) => name),
  ];
  // Another service, such as an application, may depend on any system.
  const systemOf = (part: string): string | undefined =>
    workloads.find(
      ({ system }) => part.startsWith(`${system}/`) || topology.services?.[system]?.includes(part),
    )?.system;
  const affected = exceeded.flatMap(({ measure, finding: { subject } }) =>
    ['nodes-down', 'unhealthy'].includes(measure.name)
      ? unrecovered.map(systemOf)
      : (subject.system ?? workloads.find(({ name }) => name === subject.workload)?.system),
  );
  const isGeneral = affected.length === 0 || affected.includes(undefined);
  return {
    measures: exceeded.map(({ measure }) => measure.name),
    periods,
    good: goodPeriodsOf(report, periods),
    unrecovered,
    affected: affected.filter((one) => one !== undefined),
    unaffected: isGeneral
      ? []
      : workloads.map(({ system }) => system).filter((one) => !affected.includes(one)),
  };
}

/** The lost writes of a run belong to the faults that have an RPO. */
function byFault(lost: MeasuredFinding, { measurements }: Report): readonly MeasuredFinding[] {
  const rpo = measurements.find(({ measure }) => measure.name === 'rpo');
  if (lost.measure.name !== 'lost-writes' || rpo === undefined) return [lost];
  const own = rpo.findings.filter(
    (one) => one.subject.workload === lost.finding.subject.workload && amountOf(one) > 0,
  );
  return own.length === 0 ? [lost] : own.map((finding) => ({ measure: rpo.measure, finding }));
}

/** An outage or a loss that several faults share belongs to the likeliest. */
function likeliest(all: readonly MeasuredFinding[]): readonly MeasuredFinding[] {
  const own = all.filter(({ finding }) => !finding.hasLikelierCause);
  return own.length > 0 ? own : all;
}

/** A fault that has a looser limit, or none, may have had the same problem. Each is named as `index.step`. */
function nearlyAsBad(
  failed: readonly MeasuredFinding[],
  { measurements }: Report,
): ReadonlySet<string> {
  const found = measurements.flatMap(({ measure, findings }) => {
    const own = failed.filter((one) => one.measure === measure).map(({ finding }) => finding);
    const least = own.reduce((amount, one) => Math.min(amount, amountOf(one)), Infinity);
    const workloads = new Set(own.map(({ subject }) => subject.workload));
    return findings.filter(
      (one) => workloads.has(one.subject.workload) && amountOf(one) > 0.75 * least,
    );
  });
  return new Set(found.map(({ subject }) => `${subject.faultIndex}.${subject.step}`));
}

/** `+3.1 s`: a time since the fault of the first failure. */
export function sinceFault(t: number, report: Report): string {
  const { faults = [], outages = [] } = failureOf(report)?.periods ?? {};
  if (faults[0] === undefined) return `at ${(t / 1_000).toFixed(1)} s`;
  return t < faults[0].from
    ? 'before the faults'
    : formatOffsetS(t - (outages[0] ?? faults[0]).from);
}

export const formatOffsetS = (ms: number): string =>
  `${ms < 0 ? '-' : '+'}${(Math.abs(ms) / 1_000).toFixed(1)} s`;

/** Also if a slow host makes the verdict unknown. */
const isExceeded = ({ verdict, asTrial = verdict, finding, assertion }: Judgement): boolean =>
  asTrial === 'fail' || (asTrial === 'unknown' && amountOf(finding) > assertion.atMost);

const wasUnsteady = (history: History): boolean =>
  didNotForm(history) ||
  history.events.of('steadiness').some(({ steady, missedEvent }) => !steady && !missedEvent);

export const didNotForm = ({ events }: History): boolean =>
  events.of('end').at(-1)?.outcome === 'error' && events.of('phase').at(-1)?.phase === 'form';

/** Whether the run came far enough for its assertions to be checked. */
export const wasJudged = ({ history, verdict: { kind } }: Report): boolean =>
  kind !== 'error' && kind !== 'skipped' && !didNotForm(history);

/** Whether a table has something to show. If no fault was injected, every row would repeat that and hide the reason. */
export const hasResults = (report: Report): boolean =>
  wasJudged(report) && (report.verdict.kind !== 'unknown' || !endedUnsteady(report.history));

const endedUnsteady = ({ events }: History): boolean =>
  events.of('steadiness').some(({ steady }) => !steady) &&
  !events.of('phase').some(({ phase }) => phase === 'chaos');

import { roundToMicrosecond } from '../../../core/text/duration.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { intervalAt } from '../../../history/load-changes.ts';
import { afterEntry } from '../../verdict/format-subject.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { eachFault } from '../history/each-fault.ts';
import { type InjectedFault, subjectOf } from '../history/injections.ts';
import { type Probe, probesAffectedAt } from '../history/probes.ts';
import { effectiveAt, isWithinDeadline, outagesOfWorkload } from './outage-causes.ts';
import { type OutageSpan, outageSpans } from './outages.ts';

/**
 * The longest outage that begins between a fault and the next fault. This is the downtime when
 * machines fail or the downtime when they return, whichever is longer. Unlike an RTO, it adds
 * nothing up, and leaves out the time between the fault and the first bad probe.
 */
export const longestOutage: Measure = {
  name: 'longest-outage',
  unit: 'ms',
  kind: 'timing',
  stalls: 'blur',
  meaning: 'longest single period of downtime that began between a fault and the next fault',
  of: (history) =>
    eachFault(history, (injection, workload, probes) => {
      const { stabilityMs } = history.header;
      const concerned = probesAffectedAt(probes, injection.from);
      const spans = outageSpans(concerned, stabilityMs, injection.nextFrom).filter(
        ({ from }) => !isWithinDeadline(from, injection.nextFrom, workload.deadlineMs),
      );
      const lastDue = concerned.at(-1)?.due ?? Number.NEGATIVE_INFINITY;
      return spans.length === 0 &&
        lastDue < injection.at + stabilityMs &&
        injection.nextFrom === Number.POSITIVE_INFINITY
        ? recordingTooShort(injection, workload, stabilityMs)
        : finding({ history, injection }, workload, spans, lastDue);
    }),
};

function finding(
  { history, injection }: { readonly history: History; readonly injection: InjectedFault },
  workload: WorkloadFacts,
  spans: readonly OutageSpan[],
  lastDue: number,
): Finding {
  const lengthOf = ({ from, until }: OutageSpan): number =>
    Math.max(0, (until?.settledAt ?? lastDue) - Math.max(effectiveAt(injection, from), from.due));
  const longest = spans.toSorted((one, other) => lengthOf(other) - lengthOf(one))[0];
  const subject = { ...subjectOf(injection), workload: workload.name };
  const intervalMs = intervalAt(
    history,
    workload,
    injection.at,
    longest?.until?.due ?? injection.endsAt,
  );
  const base = {
    subject,
    resolution: roundToMicrosecond(intervalMs + injection.uncertaintyMs),
  };
  if (longest === undefined) {
    return {
      ...base,
      status: 'known',
      value: 0,
      evidence: [injection.evidence],
      note: 'no downtime observed',
    };
  }
  const { from, until } = longest;
  const late = until === undefined ? 0 : Math.max(0, until.invokedAt - until.due);
  const whole = outagesOfWorkload(history, workload).findLast((one) => one.from.due <= from.due);
  const isOfAnother = whole !== undefined && whole.cause.evidence !== injection.evidence;
  const after = afterEntry(subjectOf(injection), history);
  const start =
    isOfAnother && whole.from.due < from.due
      ? `began earlier, and counts only ${after}`
      : `began ${(Math.max(0, from.due - injection.at) / 1_000).toFixed(2)} s ${after}`;
  const found = {
    ...base,
    resolution: roundToMicrosecond(base.resolution + late),
    evidence: [injection.evidence, ...evidenceOf(from), ...evidenceOf(until)],
    note: noteOf(start, longest, spans.length),
    ...(isOfAnother && { hasLikelierCause: true as const }),
  };
  // An outage that has not ended may still become the longest, however short it is so far.
  const lasting = spans.some((span) => span.until === undefined);
  return lasting
    ? { ...found, status: 'censored', atLeast: roundToMicrosecond(lengthOf(longest)) }
    : { ...found, status: 'known', value: roundToMicrosecond(lengthOf(longest)) };
}

const evidenceOf = (probe: Probe | undefined): readonly number[] =>
  probe === undefined ? [] : [probe.settled];

function noteOf(start: string, { until }: OutageSpan, spans: number): string {
  const which = spans === 1 ? 'the only outage' : `the longest of ${spans} outages`;
  return until === undefined
    ? `${start}, not recovered when the recording ended`
    : `${start}, ${which}`;
}

const recordingTooShort = (
  injection: InjectedFault,
  { name }: WorkloadFacts,
  stabilityMs: number,
): Finding => ({
  status: 'unknown',
  subject: { ...subjectOf(injection), workload: name },
  evidence: [injection.evidence],
  note: '',
  reason: `the recording ended less than ${stabilityMs} ms after the fault`,
});

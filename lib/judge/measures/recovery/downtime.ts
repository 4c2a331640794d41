import { sum } from '../../../core/lists.ts';
import type { Sequence } from '../../../core/sequence.ts';
import { formatMs, roundToMicrosecond } from '../../../core/text/duration.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { coveredMs, intervalAt } from '../../../history/load-changes.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { eachFault } from '../history/each-fault.ts';
import { type InjectedFault, injectedFaults } from '../history/injections.ts';
import { type Probe, probesAffectedAt } from '../history/probes.ts';
import { effectiveAt, isWithinDeadline } from './outage-causes.ts';
import { outageSpans } from './outages.ts';

/**
 * The total downtime of one entry of the schedule, over all its repetitions or machines. Unlike an
 * RTO or an outage, it leaves out the pauses of a flapping fault, even if they are shorter than the
 * stability window.
 */
export const downtime: Measure = {
  name: 'downtime',
  unit: 'ms',
  kind: 'timing',
  stalls: 'blur',
  meaning: 'total time in which clients were not served, over all repetitions of a fault',
  of: (history) => {
    const entries = Map.groupBy(injectedFaults(history), ({ index }) => index);
    const whole = [...entries.values()].flatMap(([first, ...later]) => {
      if (first === undefined) return [];
      const { endsAt, nextFrom } = later.at(-1) ?? first;
      return { ...first, step: undefined, endsAt, nextFrom };
    });
    return eachFault(
      history,
      (entry, workload, probes) => {
        const lastAt = entries.get(entry.index)?.at(-1)?.at ?? entry.at;
        return totalOf({ ...entry, lastAt }, workload, probes, history);
      },
      { injections: whole },
    );
  },
};

/** A shorter time between two bad probes is no service, but a mix of good and bad operations. */
const SERVED_MS = 250;

function totalOf(
  entry: InjectedFault & { readonly lastAt: number },
  workload: WorkloadFacts,
  probes: Sequence<Probe>,
  history: History,
): Finding {
  const { stabilityMs } = history.header;
  const concerned = probesAffectedAt(probes, entry.from);
  const lastDue = concerned.at(-1)?.due ?? Number.NEGATIVE_INFINITY;
  const spansWith = (servedMs: number) =>
    outageSpans(concerned, servedMs, entry.nextFrom).filter(
      ({ from }) => !isWithinDeadline(from, entry.nextFrom, workload.deadlineMs),
    );
  const intervalMs = intervalAt(history, workload, entry.at, entry.endsAt);
  // Every client must have had its turn, or the downtime of one client would count only in part.
  const spans = spansWith(Math.min(stabilityMs, Math.max(SERVED_MS, workload.lanes * intervalMs)));
  const periods = spans.map(({ from, until }) => {
    const start = Math.max(effectiveAt(entry, from), from.due);
    return { from: start, until: Math.max(start, until?.settledAt ?? lastDue) };
  });
  const ms = roundToMicrosecond(coveredMs(periods));
  const blurMs = sum(spans, ({ from, until }) => {
    const lateMs = until === undefined ? 0 : Math.max(0, until.invokedAt - until.due);
    return 2 * intervalAt(history, workload, from.due, until?.due) + lateMs;
  });
  const longestMs = Math.max(...periods.map(({ from, until }) => until - from));
  const found = {
    subject: { faultIndex: entry.index, workload: workload.name },
    resolution: roundToMicrosecond(Math.max(intervalMs, blurMs) + entry.uncertaintyMs),
    evidence: [
      entry.evidence,
      ...spans.flatMap(({ from, until }) => [from.settled, ...(until ? [until.settled] : [])]),
    ],
    note:
      spans.length > 1
        ? `the sum of ${spans.length} periods, the longest of ${formatMs(longestMs)}`
        : spans.length === 1
          ? 'in one period'
          : 'no downtime observed',
  };
  const isCutOff =
    spansWith(stabilityMs).some(({ until }) => until === undefined) ||
    (entry.nextFrom === Number.POSITIVE_INFINITY && lastDue < entry.lastAt + stabilityMs);
  if (isCutOff) return { ...found, status: 'censored', atLeast: ms };
  const missing = missingRepetitions(history, entry.index);
  return missing === undefined
    ? { ...found, status: 'known', value: ms }
    : { ...found, status: 'censored', atLeast: ms, missing };
}

function missingRepetitions({ header, events }: History, index: number): string | undefined {
  const times = header.schedule[index]?.repeat?.times ?? 0;
  const proven = events
    .of('injected')
    .filter((one) => one.index === index && one.proofs.every(({ holds }) => holds)).length;
  return proven < times ? `only ${proven} of ${times} repetitions were proven` : undefined;
}

// The availability and the latency that clients see, and the scheduling delay that limits their
// precision.

import { concatenated } from '../../../core/sequence.ts';
import { formatMs } from '../../../core/text/duration.ts';
import type { History } from '../../../history/events.ts';
import { summarizeLatency } from '../../statistics/latency-histogram.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { firstDueFrom, noOperations, probesOf } from '../history/probes.ts';

/** The percentage of bad probes since the fault phase began. Availability is the remainder. */
export const unavailability: Measure = {
  name: 'unavailability',
  unit: 'percent',
  kind: 'timing',
  meaning:
    'share of operations that failed or missed their deadline, from the start of the fault phase',
  of: (history) => {
    const { header, events } = history;
    const chaos = events.of('phase').find(({ phase }) => phase === 'chaos');
    return header.workloads.flatMap((workload): readonly Finding[] => {
      const all = probesOf(history, workload);
      const probes = all.slice(firstDueFrom(all, chaos?.t ?? Number.NEGATIVE_INFINITY));
      if (probes.length === 0) return [noOperations({ workload: workload.name })];
      const missed = probes.filter(({ good }) => !good);
      return [
        {
          status: 'known',
          subject: { workload: workload.name },
          value: (100 * missed.length) / probes.length,
          resolution: 100 / probes.length,
          evidence: Array.from(missed, ({ settled }) => settled),
          note: `${missed.length} of ${probes.length} operations failed or missed their deadline`,
        },
      ];
    });
  },
};

/**
 * The finest resolution, set by the accuracy of a client's clock. The histogram keeps three
 * significant digits.
 */
const MIN_RESOLUTION_MS = 0.1;

/** The period in which a probe must have been due. */
type Span = readonly [from: number, until: number];

/**
 * The 99th percentile of the time from an operation's due time to its response. All successful
 * operations count, including late ones. Errors and missing responses do not: an error after 1 ms
 * would make latency seem low during an outage.
 */
const latency = (when: string, meaning: string, spanOf: (history: History) => Span): Measure => ({
  name: `latency.${when}`,
  unit: 'ms',
  kind: 'timing',
  includesQueueing: true,
  meaning: `p99 latency of successful operations, from their due time, ${meaning}`,
  of: (history) => {
    const [from, until] = spanOf(history);
    return history.header.workloads.flatMap((workload) => {
      const probes = probesOf(history, workload);
      if (probes.length === 0) return [noOperations({ workload: workload.name })];
      const due = probes.slice(firstDueFrom(probes, from), firstDueFrom(probes, until));
      const answered = due.filter(({ outcome }) => outcome === 'ok');
      return [
        finding(
          workload.name,
          answered.map((probe) => probe.settledAt - probe.due),
        ),
      ];
    });
  },
});

function finding(workload: string, latenciesMs: Iterable<number>): Finding {
  const base = { subject: { workload }, evidence: [] };
  const { latencies, count } = summarizeLatency(latenciesMs);
  if (latencies === undefined) {
    return {
      ...base,
      status: 'unknown',
      reason: 'no operation succeeded in this period',
      note: '',
    };
  }
  const { p50Ms, p95Ms, p99Ms, maxMs } = latencies;
  const note = `p50 ${formatMs(p50Ms)}, p95 ${formatMs(p95Ms)}, max ${formatMs(maxMs)} over ${count} operations`;
  const resolution = Math.max(MIN_RESOLUTION_MS, p99Ms / 1_000);
  return { ...base, status: 'known', value: p99Ms, resolution, note };
}

const injectedAt = ({ events }: History): readonly number[] =>
  events.of('injected').map(({ t }) => t);

/** Infinity if no fault was healed, so that no probe counts as due afterwards. */
function lastHealedAt({ events }: History): number {
  const healed = events.of('healed').map(({ t }) => t);
  return healed.length === 0 ? Number.POSITIVE_INFINITY : Math.max(...healed);
}

const firstFaultAt = (history: History): number =>
  injectedAt(history).reduce((first, t) => Math.min(first, t), Number.POSITIVE_INFINITY);

/** Latency of the steady phase. */
export const latencyBefore = latency('before', 'before the first fault', (history) => [
  Number.NEGATIVE_INFINITY,
  firstFaultAt(history),
]);

/** Latency while faults are active. */
export const latencyDuring = latency(
  'during',
  'from the first fault until the last fault was healed',
  (history) => [firstFaultAt(history), lastHealedAt(history)],
);

/** Latency after all faults are healed. */
export const latencyAfter = latency('after', 'after the last fault was healed', (history) => [
  lastHealedAt(history),
  Number.POSITIVE_INFINITY,
]);

/**
 * The harness's own scheduling delay. Downtime and latency cannot be measured more precisely than
 * this.
 */
export const operatorLateness: Measure = {
  name: 'operator-lateness',
  unit: 'ms',
  kind: 'timing',
  meaning: 'longest delay of the harness itself in starting an operation that was due',
  of: (history): readonly Finding[] => {
    const samples = history.events.recorded('harness');
    if (samples.length === 0) return [];
    const latest = samples.reduce((worst, one) =>
      one.event.latenessMaxMs > worst.event.latenessMaxMs ? one : worst,
    );
    return [
      {
        status: 'known',
        subject: {},
        value: latest.event.latenessMaxMs,
        resolution: 0,
        evidence: [latest.position],
        note: describeTypicalDelay(history),
      },
    ];
  },
};

/** Describes the typical start delay, over all workloads. */
function describeTypicalDelay({ header, events }: History): string {
  const operations = concatenated(header.workloads.map(({ name }) => events.operations(name)));
  const { latencies, count } = summarizeLatency(
    operations.map(({ invokedAt, due }) => invokedAt - due),
  );
  if (latencies === undefined) return '';
  return `p50 ${formatMs(latencies.p50Ms)}, p99 ${formatMs(latencies.p99Ms)} over ${count} operations`;
}

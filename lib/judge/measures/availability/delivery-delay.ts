import { sum } from '../../../core/lists.ts';
import { concatenated, memberOf } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import {
  consumerPauses,
  intervalAt,
  type Period,
  runningPeriods,
} from '../../../history/load-changes.ts';
import { RECEIVE_BATCH } from '../../../model/scenario/workload.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { notificationsOf, parseAlerts, rangesOf } from '../data-models/monitoring.ts';
import { parseQueue, type QueueRecords } from '../data-models/queue.ts';

/**
 * The longest time from the confirm of a message to its first delivery. A link between clusters can
 * be down for long while every publisher and consumer is served.
 */
export const deliveryDelay: Measure = {
  name: 'delivery-delay',
  unit: 'ms',
  kind: 'timing',
  stalls: 'blur',
  includesQueueing: true,
  meaning:
    'longest time from the confirm of a message to its delivery, or from an alert to its notification',
  of: (history) =>
    history.header.workloads.flatMap((workload) => {
      if (workload.vocabulary === 'alerts') return notificationDelayOf(history, workload);
      return workload.vocabulary === 'queue' ? delayOf(history, workload) : [];
    }),
};

const unknownFor = ({ name: workload }: WorkloadFacts, reason: string): Finding => ({
  status: 'unknown',
  subject: { workload },
  evidence: [],
  note: '',
  reason,
});

/**
 * The longest delay from an alert to its first notification. An alert without a notification counts
 * as lost, not as late.
 */
function notificationDelayOf(history: History, workload: WorkloadFacts): Finding {
  const records = parseAlerts(history, workload);
  if (typeof records === 'string') return unknownFor(workload, records);
  const notified = notificationsOf(records);
  const delays = records.exposed.flatMap((probe) => {
    const [first] = notified.get(probe.value) ?? [];
    return first === undefined ? [] : [{ probe, ms: first[1] }];
  });
  const [worst] = delays.toSorted((one, other) => other.ms - one.ms);
  if (worst === undefined) return unknownFor(workload, records.missing ?? 'no alert was notified');
  const late = delays.filter(({ ms }) => ms > workload.deadlineMs).map(({ probe }) => probe);
  return {
    status: 'known',
    subject: { workload: workload.name },
    value: worst.ms,
    resolution: 1,
    evidence: [worst.probe.settled],
    note: `${late.length} of ${delays.length} notifications took longer than the deadline${late.length === 0 ? '' : `: ${rangesOf(late)}`}`,
  };
}

function delayOf(history: History, workload: WorkloadFacts): Finding {
  const subject = { workload: workload.name };
  const records = parseQueue(history, workload);
  if (typeof records === 'string') return unknownFor(workload, records);
  const { sends, receives, deliveriesOf, reads, missing } = records;
  if (wereBehindAtFirst(history, records))
    return unknownFor(
      workload,
      'its consumers did not keep up even before the faults; give it more `clients`',
    );
  const lastPoll = receives.reduce((last, { probe }) => Math.max(last, probe.settledAt), 0);
  const isQueued = memberOf(concatenated(reads.map(({ elements }) => elements)));
  const running = runningPeriods(history, workload.name);
  const pauses = consumerPauses(history, workload.name);
  /** No message can be delivered while its consumers are stopped. */
  const consumingMs = (wait: Period): number =>
    sum(
      running,
      (one) => overlapMs(wait, one) - sum(pauses, (pause) => overlapMs(wait, one, pause)),
    );
  const delays = sends
    // A lost message is not late.
    .filter(
      ({ outcome, value }) =>
        outcome === 'ok' &&
        (missing !== undefined || deliveriesOf(value).length > 0 || isQueued(value)),
    )
    .map(({ value, settled, settledAt }) => {
      const { position, at = lastPoll } = deliveriesOf(value).at(0) ?? {};
      return { ms: consumingMs({ from: settledAt, until: at }), settled, position, at };
    });
  const first = delays.at(0);
  if (first === undefined || receives.length === 0)
    return unknownFor(workload, 'no message was confirmed, or no client consumed');
  const { ms, settled, position, at } = delays.reduce(
    (one, other) => (other.ms > one.ms ? other : one),
    first,
  );
  const late = delays.filter((one) => one.ms > workload.deadlineMs).length;
  const base = {
    subject,
    // Consumers poll, so a message waits for the next poll.
    resolution: Math.round(
      (intervalAt(history, workload, at - ms, at) * (sends.length + receives.length)) /
        receives.length,
    ),
    evidence: position === undefined ? [settled] : [settled, position],
    note: `${late} of ${delays.length} messages took longer than the deadline`,
  };
  if (pauses.at(-1)?.until === Number.POSITIVE_INFINITY)
    return {
      ...base,
      status: 'censored',
      atLeast: Math.round(ms),
      missing: 'the consumers were not started again',
    };
  return position === undefined
    ? { ...base, status: 'censored', atLeast: Math.round(ms) }
    : { ...base, status: 'known', value: Math.round(ms) };
}

/** Whether every poll in the last second before the schedule got a full batch. */
function wereBehindAtFirst({ events }: History, { receives }: QueueRecords): boolean {
  const until = events.of('injection')[0]?.t ?? 0;
  const last = receives.filter(
    ({ probe }) => until - 1_000 < probe.settledAt && probe.settledAt <= until,
  );
  return (
    last.length > 0 && last.every(({ operation }) => operation.answer?.length === RECEIVE_BATCH)
  );
}

const overlapMs = (...all: readonly Period[]): number =>
  Math.max(
    0,
    Math.min(...all.map(({ until }) => until)) - Math.max(...all.map(({ from }) => from)),
  );

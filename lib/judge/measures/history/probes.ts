import { concatenated, countBefore, type Sequence, sortedBy } from '../../../core/sequence.ts';
import type { History, OperationRecord } from '../../../history/events.ts';
import { consumerPauses, type Period, runningPeriods } from '../../../history/load-changes.ts';
import { isReceive } from '../../../model/scenario/workload.ts';
import type { Finding, Subject } from '../../verdict/measure.ts';
import { memoizePerWorkload } from './memoize.ts';

/** One operation from its due time to its completion. */
export interface Probe extends OperationRecord {
  /** Whether it succeeded within the deadline, counted from its due time. */
  readonly good: boolean;
}

/** The probes of one workload, sorted by due time and then by id. */
export const probesOf = memoizePerWorkload(({ events }, { name, deadlineMs }): Sequence<Probe> => {
  const byId = sortedBy(events.operations(name), ({ id }) => id);
  // A spread would be several times slower.
  return sortedBy(byId, ({ due }) => due).map((one) => ({
    id: one.id,
    clientIndex: one.clientIndex,
    due: one.due,
    invokedAt: one.invokedAt,
    f: one.f,
    value: one.value,
    answer: one.answer,
    machine: one.machine,
    outcome: one.outcome,
    settledAt: one.settledAt,
    invoked: one.invoked,
    settled: one.settled,
    error: one.error,
    good: one.outcome === 'ok' && one.settledAt - one.due <= deadlineMs,
  }));
});

/** The probes of all workloads on a system, one workload after the other. */
export const probesOnSystem = (history: History, system: string): Sequence<Probe> =>
  concatenated(
    history.header.workloads
      .filter((workload) => workload.system === system)
      .map((workload) => probesOf(history, workload)),
  );

/** The positions in the history at which the operations with these ids completed. */
export function positionsOf(ids: readonly number[], probes: Sequence<Probe>): readonly number[] {
  if (ids.length === 0) return [];
  const wanted = new Set(ids);
  const positions = new Map(
    probes.filter(({ id }) => wanted.has(id)).map(({ id, settled }) => [id, settled] as const),
  );
  return ids.flatMap((id) => positions.get(id) ?? []);
}

/** The finding for a workload that had no operation due: unknown. */
export const noOperations = (subject: Subject): Finding => ({
  status: 'unknown',
  subject,
  evidence: [],
  note: '',
  reason: 'the workload ran no operations',
});

/**
 * The position of the first probe that is due at `at` or later, or `probes.length` if there is
 * none.
 */
export const firstDueFrom = (probes: Sequence<Probe>, at: number): number =>
  countBefore(probes, ({ due }) => due < at);

/**
 * The position of the first probe that is sent at `at` or later, or `probes.length` if there is
 * none.
 */
export const firstSentFrom = (probes: Sequence<Probe>, at: number): number =>
  countBefore(probes, ({ invokedAt }) => invokedAt < at);

/**
 * The probes that a fault at `at` can affect: those in flight or due later, by due time.
 *
 * @param probes in order of due time
 */
export function probesAffectedAt(probes: Sequence<Probe>, at: number): Sequence<Probe> {
  const later = firstDueFrom(probes, at);
  const inFlight = probes
    .slice(firstUnsettledAt(probes, at), later)
    .filter(({ settledAt }) => settledAt > at);
  return concatenated([inFlight, probes.slice(later)]);
}

const longestWaits = new WeakMap<Sequence<Probe>, number>();

/**
 * A position before which every probe had settled before `at`. It spares each fault a search from
 * the beginning.
 *
 * @param probes in order of due time
 */
export function firstUnsettledAt(probes: Sequence<Probe>, at: number): number {
  const lastDue = probes.at(-1)?.due ?? 0;
  const longestMs = longestWaits.getOrInsertComputed(probes, () =>
    probes.reduce(
      (most, { due, settledAt }) => Math.max(most, Math.min(settledAt, lastDue) - due),
      0,
    ),
  );
  return firstDueFrom(probes, Math.min(at, lastDue) - longestMs - 1);
}

/**
 * The periods in which a workload was running. Stopping its consumers while they are failing also
 * ends a period. Otherwise their outage would seem to be over.
 */
export function loadPeriods(history: History, name: string): readonly Period[] {
  const { workloads, stabilityMs } = history.header;
  const workload = workloads.find((one) => one.name === name);
  const wereFailing = (until: number): boolean =>
    workload !== undefined &&
    probesDueIn(probesOf(history, workload), { from: until - stabilityMs, until }).some(
      (probe) => isReceive(probe) && !probe.good,
    );
  const cuts = consumerPauses(history, name)
    .map(({ from }) => from)
    .filter(wereFailing);
  return runningPeriods(history, name).flatMap(({ from, until }) => {
    const starts = [from, ...cuts.filter((t) => from < t && t < until)];
    return starts.map((start, place) => ({ from: start, until: starts[place + 1] ?? until }));
  });
}

/**
 * The probes that were due in a period. Probes of a later period are no evidence about an earlier
 * one.
 */
export const probesDueIn = (probes: Sequence<Probe>, { from, until }: Period): Sequence<Probe> =>
  !Number.isFinite(from) && !Number.isFinite(until)
    ? probes
    : probes.slice(firstDueFrom(probes, from), firstDueFrom(probes, until));

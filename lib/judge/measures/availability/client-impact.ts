import { sum } from '../../../core/lists.ts';
import { concatenated, numbersOf, type Sequence } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import type { OperationError } from '../../../history/format/values.ts';
import { injectedFaults } from '../history/injections.ts';
import { memoizePerWorkload } from '../history/memoize.ts';
import { firstDueFrom, firstUnsettledAt, type Probe, probesOf } from '../history/probes.ts';
import { outagesOfWorkload } from '../recovery/outage-causes.ts';

/** What the clients of a workload experienced in all outages since the first fault. */
export interface ClientImpact {
  readonly outages: number;
  /** The length of all outages. Each counts from its first bad operation, and not from a fault. */
  readonly duringMs: number;
  /** The operations that were due in the outages. */
  readonly operations: number;
  /** Those that got an error or no response. */
  readonly failed: number;
  /** How many of the failed ones may still have taken effect. */
  readonly unknown: number;
  /** Those that succeeded after their deadline. */
  readonly slow: number;
  /** Each error code with its most frequent message and its count, the most frequent code first. */
  readonly errors: readonly CountedError[];
  /** The lengths of the periods in which no operation succeeded, longest first. */
  readonly unservedMs: readonly number[];
  /** A kind of operation that had no success for much longer, such as `send` while `receive` works. */
  readonly unservedKind: { readonly f: string; readonly ms: number } | undefined;
}

export interface CountedError extends OperationError {
  readonly count: number;
  /** Whether some errors with this code had another message. */
  readonly isExample: boolean;
}

/** Undefined if every operation since the first fault was good. */
export const clientImpactOf = memoizePerWorkload((history, workload): ClientImpact | undefined => {
  const outages = outagesOf(history, workload);
  if (outages.length === 0) return undefined;
  const { deadlineMs } = workload;
  const all = concatenated(outages.map(({ probes }) => probes));
  const failed = all.filter(({ outcome }) => outcome !== 'ok');
  const unserved = (counts: (probe: Probe) => boolean): readonly number[] =>
    outages
      .flatMap((outage) =>
        unservedIn({ ...outage, probes: outage.probes.filter(counts) }, deadlineMs),
      )
      .sort((one, other) => other - one);
  const unservedMs = unserved(() => true);
  const [unservedKind] = [...new Set(all.map(({ f }) => f))]
    .map((f) => ({ f, ms: unserved((probe) => probe.f === f)[0] ?? 0 }))
    .filter(({ ms }) => ms > 1.5 * (unservedMs[0] ?? 0) + deadlineMs)
    .sort((one, other) => other.ms - one.ms);
  return {
    outages: outages.length,
    duringMs: sum(outages, ({ from, until }) => until - from),
    operations: all.length,
    failed: failed.length,
    unknown: failed.filter(({ outcome }) => outcome !== 'fail').length,
    slow: all.filter(({ outcome, good }) => outcome === 'ok' && !good).length,
    errors: errorsOf(failed),
    unservedMs,
    unservedKind,
  };
});

/** What clients experienced in the periods that make up a recovery time. */
export interface PeriodImpact {
  /** For how long no operation succeeded, or none of one kind. */
  readonly unservedMs: number;
  /** The operations that failed or were late. */
  readonly affected: number;
}

export function impactIn(
  history: History,
  workload: WorkloadFacts,
  periods: readonly Pick<Outage, 'from' | 'until'>[],
): PeriodImpact {
  const all = probesOf(history, workload);
  const outages = periods.map(({ from, until }) => ({
    from,
    until,
    probes: all
      .slice(firstUnsettledAt(all, from), firstDueFrom(all, until + 1))
      .filter(({ due, settledAt }) => settledAt >= from && due <= until),
  }));
  const bad = concatenated(outages.map(({ probes }) => probes.filter(({ good }) => !good)));
  const unservedMs = (counts: (probe: Probe) => boolean): number =>
    sum(
      outages.flatMap((one) => unservedIn({ ...one, probes: one.probes.filter(counts) }, 0)),
      (ms) => ms,
    );
  const ofKinds = [...new Set(bad.map(({ f }) => f))].map((f) => unservedMs((one) => one.f === f));
  return {
    unservedMs: Math.max(
      unservedMs(() => true),
      ...ofKinds,
    ),
    affected: bad.length,
  };
}

interface Outage {
  readonly from: number;
  readonly until: number;
  /** In order of due time. */
  readonly probes: Sequence<Probe>;
}

function outagesOf(history: History, workload: WorkloadFacts): readonly Outage[] {
  const [first] = injectedFaults(history);
  if (first === undefined) return [];
  return outagesOfWorkload(history, workload).map(({ from, until, probes }) => {
    const start = Math.max(first.from, from.due);
    return {
      from: start,
      until: Math.max(start, until?.settledAt ?? probes.at(-1)?.due ?? start),
      probes,
    };
  });
}

/**
 * With fewer consecutive bad operations than this, they count as isolated errors, however far apart
 * they are.
 */
const IN_A_ROW = 3;

/**
 * The lengths of the periods from a bad operation to the next successful one. If only some
 * operations fail, short periods occur by chance. So a period counts only if it lasts for a
 * deadline, or for half the outage.
 */
function unservedIn({ from, until, probes }: Outage, deadlineMs: number): readonly number[] {
  const served = probes.filter(({ outcome, settledAt }) => outcome === 'ok' && settledAt < until);
  const successes = numbersOf(served, ({ settledAt }) => settledAt).sort();
  const bad = numbersOf(
    probes.filter(({ good }) => !good),
    ({ due }) => Math.max(from, due),
  );
  const shortestMs = Math.min(deadlineMs, (until - from) / 2);
  let next = 0;
  return [...successes, until].flatMap((end) => {
    const first = next;
    while ((bad[next] ?? end) < end) next += 1;
    const ms = end - (bad[first] ?? end);
    return next - first >= IN_A_ROW && ms >= shortestMs ? ms : [];
  });
}

function errorsOf(failed: Sequence<Probe>): ClientImpact['errors'] {
  const errors = Array.from(failed, ({ error }) => error).filter((error) => error !== undefined);
  return byFrequency(errors, 'code').flatMap((same) => {
    const messages = byFrequency(same, 'message');
    const example = messages[0]?.[0];
    return example === undefined
      ? []
      : { ...example, count: same.length, isExample: messages.length > 1 };
  });
}

const byFrequency = (
  errors: readonly OperationError[],
  key: 'code' | 'message',
): readonly OperationError[][] =>
  [...Map.groupBy(errors, (error) => error[key]).values()].sort(
    (one, other) => other.length - one.length,
  );

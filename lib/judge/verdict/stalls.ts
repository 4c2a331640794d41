import { formatMs } from '../../core/text/duration.ts';
import { type History, memoizePerHistory } from '../../history/events.ts';
import type { EventOf, Phase } from '../../history/history.ts';
import { intervalsIn } from '../../history/load-changes.ts';

/** A period under load in which the harness itself ran late, in ms on the history's clock. */
export interface Stall {
  /** The stall happened somewhere between these two times. */
  readonly from: number;
  readonly until: number;
  readonly ms: number;
  /** A suffix for messages on what the harness was doing. Empty if unknown. */
  readonly why: string;
}

/** The harness samples its own health once a second. */
const SAMPLE_INTERVAL_MS = 1_000;

/**
 * Finds the times when the harness started operations, or handled responses, more than a quarter of
 * the shortest deadline late. A smaller delay cannot make a fast response miss its deadline.
 *
 * Operations that started late locate a stall. If operations are too infrequent for every stall to
 * delay one, the stall may be anywhere in the second before a sample.
 */
export const stallsOf = memoizePerHistory((history): readonly Stall[] => {
  const { workloads } = history.header;
  const tolerated = Math.min(...workloads.map(({ deadlineMs }) => deadlineMs)) / 4;
  const felt = samplesUnderLoad(history).flatMap(
    ({ t, latenessMaxMs, loopDelayMaxMs, ...seen }) => {
      const ms = Math.max(latenessMaxMs, loopDelayMaxMs);
      return ms > tolerated
        ? [{ from: t - SAMPLE_INTERVAL_MS - ms, until: t, ms, why: whyOf(seen) }]
        : [];
    },
  );
  // During a stall, an operation is due within this interval. Its delay is shorter than the stall
  // by at most that much.
  const intervalMs = Math.min(
    ...workloads.map((workload) => Math.max(...intervalsIn(history, workload))),
  );
  if (felt.length === 0 || intervalMs >= tolerated) return felt;
  const waits = lateStarts(history, tolerated - intervalMs);
  return felt.map((stall) => {
    const within = waits.filter(({ from, until }) => from <= stall.until && until >= stall.from);
    if (within.length === 0) return stall;
    const from = Math.min(...within.map((wait) => wait.from)) - intervalMs;
    const until = Math.max(...within.map((wait) => wait.until));
    return { ...stall, from: Math.max(stall.from, from), until: Math.min(stall.until, until) };
  });
});

/** The periods from the due time to the start of operations, if they exceed `longerThanMs`. */
function lateStarts(
  { header, events }: History,
  longerThanMs: number,
): readonly { readonly from: number; readonly until: number }[] {
  return header.workloads.flatMap(({ name }) => {
    const late: { from: number; until: number }[] = [];
    for (const { due, invokedAt } of events.operations(name)) {
      if (invokedAt - due > longerThanMs) late.push({ from: due, until: invokedAt });
    }
    return late;
  });
}

/**
 * What the measuring thread did in that second, if the kernel reports it. For the rest of a stall,
 * the thread was blocked in the kernel by a lock or a disk.
 */
function whyOf({
  computedMs,
  waitedMs,
}: Pick<EventOf<'harness'>, 'computedMs' | 'waitedMs'>): string {
  if (typeof computedMs !== 'number' || typeof waitedMs !== 'number') return '';
  return ` (in that second it computed for ${formatMs(computedMs)} and waited for a CPU for ${formatMs(waitedMs)})`;
}

/** A period under load in which the host was short of CPU, in ms on the history's clock. */
export interface HostOverload {
  readonly from: number;
  readonly until: number;
  /** A sentence. */
  readonly because: string;
  readonly taker: 'hypervisor' | 'programs';
  /** The CPU steal or CPU pressure in that period. */
  readonly percent: number;
}

/** The thresholds for CPU steal over one second, and for CPU pressure over 10 s. */
export const TOLERATED_PERCENT = { steal: 25, pressure: 90 } as const;
const PRESSURE_OVER_MS = 10_000;

/** The periods in which a hypervisor or other programs took CPU time that the systems needed. */
export const hostOverloadsOf = memoizePerHistory((history): readonly HostOverload[] =>
  samplesUnderLoad(history).flatMap(({ t, cpuStealPercent: steal, cpuPressurePercent: waits }) => {
    const until = t;
    return [
      ...(steal !== null && steal > TOLERATED_PERCENT.steal
        ? [
            {
              ...({
                from: t - SAMPLE_INTERVAL_MS,
                until,
                taker: 'hypervisor',
                percent: steal,
              } as const),
              because: `this virtual machine was slow: CPU steal was ${steal} % for a second (tolerated: ${TOLERATED_PERCENT.steal} %)`,
            },
          ]
        : []),
      ...(waits !== null && waits > TOLERATED_PERCENT.pressure
        ? [
            {
              ...({
                from: t - PRESSURE_OVER_MS,
                until,
                taker: 'programs',
                percent: waits,
              } as const),
              because: `this host was slow: programs waited for a CPU during ${waits} % of 10 s (tolerated: ${TOLERATED_PERCENT.pressure} %)`,
            },
          ]
        : []),
    ];
  }),
);

/**
 * The periods in which a flush of the disk that all machines share took more than half of the
 * shortest deadline.
 */
export const diskStallsOf = memoizePerHistory(
  (history): readonly Pick<HostOverload, 'from' | 'until' | 'because'>[] => {
    const tolerated = Math.min(...history.header.workloads.map(({ deadlineMs }) => deadlineMs)) / 2;
    return samplesUnderLoad(history).flatMap(({ t, diskWaitMaxMs: ms, loopDelayMaxMs }) => {
      // A stalled harness also notices the end of the flush late.
      if (typeof ms !== 'number' || ms - loopDelayMaxMs <= tolerated) return [];
      const because = `the disk of this host was slow: a flush waited for ${formatMs(ms)} (tolerated: ${formatMs(tolerated)})`;
      return [{ from: t - SAMPLE_INTERVAL_MS - ms, until: t, because }];
    });
  },
);

/** The samples from the start of the steady phase to the start of the final phase. */
function samplesUnderLoad({ events }: History): readonly EventOf<'harness'>[] {
  const begin = (name: Phase) => events.of('phase').find(({ phase }) => phase === name)?.t;
  const from = begin('steady') ?? Number.NEGATIVE_INFINITY;
  const until = begin('final') ?? Number.POSITIVE_INFINITY;
  return events.of('harness').filter(({ t }) => t >= from && t <= until);
}

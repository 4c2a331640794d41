import { concatenated, memberOf, type Sequence, sortedBy } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { intervalsIn, type Period, runningPeriods } from '../../../history/load-changes.ts';
import { type InjectedFault, injectedFaults, isFault } from '../history/injections.ts';
import { firstDueFrom, type Probe, probesOf } from '../history/probes.ts';
import { type Outage, outagesOfWorkload } from '../recovery/outage-causes.ts';

/** A period whose acknowledged writes were lost, all or some. Times are on the history's clock. */
export interface LossWindow extends Loss {
  /** The faults and steps that may have caused it. There is at least one, if the run had any. */
  readonly suspects: readonly InjectedFault[];
  /** The last suspect fault that began before the end of the window, or else the last such step. */
  readonly likeliest: InjectedFault | undefined;
}

interface Loss {
  /** In order of acknowledgement. */
  readonly writes: Sequence<Probe>;
  /** The first acknowledgement. */
  readonly from: number;
  /** The last acknowledgement, or the earliest time at which older data can have been destroyed. */
  readonly until: number;
}

interface Run {
  readonly entries: readonly InjectedFault[];
  readonly outages: readonly Outage[];
  readonly probes: Sequence<Probe>;
  /** Two events that are closer than this count as simultaneous. */
  readonly nearMs: number;
  readonly stabilityMs: number;
  readonly running: readonly Period[];
}

const NEAR_MS = 1_000;

/** Groups the lost writes of a workload. Each is in exactly one window. */
export function lossWindows(
  history: History,
  workload: WorkloadFacts,
  lost: Sequence<Probe>,
): readonly LossWindow[] {
  if (lost.length === 0) return [];
  const probes = probesOf(history, workload);
  const run: Run = {
    entries: injectedFaults(history),
    outages: outagesOfWorkload(history, workload),
    probes,
    nearMs: Math.max(NEAR_MS, 2 * Math.max(...intervalsIn(history, workload))),
    running: runningPeriods(history, workload.name),
    stabilityMs: history.header.stabilityMs,
  };
  const losses = separateLosses(lost, run).map((loss) => ({ ...loss, ...endOf(loss, run) }));
  // Losses during the same fault form one window, however many writes were kept between them.
  return [...Map.groupBy(losses, (one) => one.during ?? one).values()].map((parts) => {
    const loss = {
      writes: concatenated(parts.map(({ writes }) => writes)),
      from: Math.min(...parts.map(({ from }) => from)),
      until: Math.max(...parts.map(({ until }) => until)),
    };
    const suspects = suspectsOf(loss, run);
    const likeliest =
      suspects.findLast((one) => isFault(one) && one.from <= loss.until + run.nearMs) ??
      suspects.findLast((one) => one.from <= loss.until);
    return { ...loss, suspects, likeliest };
  });
}

/** The operations of the same kinds as the lost writes. */
export function writesAmong(probes: Sequence<Probe>, lost: Sequence<Probe>): Sequence<Probe> {
  const kinds = new Set(lost.map(({ f }) => f));
  return probes.filter(({ f }) => kinds.has(f));
}

/**
 * Splits the lost writes into separate losses. A period of `nearMs` in which all acknowledged
 * writes were kept ends a loss.
 */
function separateLosses(lost: Sequence<Probe>, { probes, nearMs }: Run): readonly Loss[] {
  const isLost = memberOf(lost.map(({ id }) => id));
  const kept = writesAmong(probes, lost).filter(
    ({ id, outcome }) => outcome === 'ok' && !isLost(id),
  );
  const inOrder = sortedBy(lost, ({ settledAt }) => settledAt);
  const losses: { first: number; count: number; from: number; until: number }[] = [];
  let current: (typeof losses)[number] | undefined;
  let keptSince: number | undefined;
  let count = 0;
  for (const { id, settledAt: t } of sortedBy(
    concatenated([inOrder, kept]),
    ({ settledAt }) => settledAt,
  )) {
    if (!isLost(id)) {
      keptSince ??= t;
      if (t - keptSince >= nearMs) current = undefined;
      continue;
    }
    if (current === undefined) {
      current = { first: count, count: 0, from: t, until: t };
      losses.push(current);
    }
    count += 1;
    current.count += 1;
    current.until = t;
    keptSince = undefined;
  }
  return losses.map(({ first, count: length, from, until }) => ({
    writes: inOrder.slice(first, first + length),
    from,
    until,
  }));
}

/**
 * The end of a loss's window. If the lost writes came just before a fault or during one, the window
 * covers only those writes. Otherwise they were destroyed later, while newer writes were kept, so
 * the window extends to that time. The next outage is the best estimate of it, because the next
 * entry of the schedule may have been harmless.
 */
function endOf(
  { from, until: last }: Loss,
  { entries, outages, probes, nearMs, stabilityMs, running }: Run,
): { readonly until: number; readonly during?: InjectedFault } {
  const faults = entries.filter(isFault);
  const steps = entries.filter(({ kind }) => kind === 'step');
  // A fault that was injected while no load ran may have caused an outage that no probe shows.
  const unseen = faults.filter(
    ({ at }) => at > last && !running.some((one) => one.from <= at && at < one.until),
  );
  const nextOutage = Math.max(
    last,
    Math.min(
      outages.find(({ end }) => end >= last)?.start ?? Number.POSITIVE_INFINITY,
      ...unseen.map(({ at }) => at),
    ),
  );
  const near = [...faults, ...steps].find(({ at }) => Math.abs(at - last) <= nearMs);
  if (near !== undefined) {
    if (nextOutage <= last + nearMs) return { until: nextOutage };
    const nextDue = probes.at(firstDueFrom(probes, last))?.due ?? near.at;
    return { until: Math.max(last, Math.min(near.at, nextDue)) };
  }
  const covers = (one: InjectedFault): boolean =>
    one.from - nearMs <= from && last <= one.endsAt + stabilityMs;
  const hasOutage = Number.isFinite(nextOutage);
  const during = faults.findLast(covers) ?? (hasOutage ? undefined : steps.findLast(covers));
  if (during !== undefined) return { until: last, during };
  if (hasOutage) return { until: nextOutage };
  return { until: [...faults, ...steps].find(({ at }) => at > last)?.at ?? last };
}

/**
 * The possible causes of a loss: the faults that were active in its window, and every entry that
 * began in the window or in the outage that ended it. If no fault is among them, the last fault and
 * the last step before the window are added.
 */
function suspectsOf(
  { from, until }: Loss,
  { entries, outages, nearMs }: Run,
): readonly InjectedFault[] {
  const outage = outages.find(({ start, end }) => start <= until + nearMs && end >= until);
  const begun = entries.filter((one) => one.from <= Math.max(until + nearMs, outage?.end ?? until));
  const direct = begun.filter(
    (one) => one.kind !== 'control' && (isFault(one) ? one.endsAt : one.at) >= from,
  );
  if (direct.some((one) => isFault(one) && one.from <= until + nearMs)) return direct;
  const steadyAt = begun.at(-1)?.steadyAt ?? Number.NEGATIVE_INFINITY;
  const before = begun.filter(({ at }) => at >= steadyAt && at < from);
  const last = [before.findLast(isFault), before.at(-1)];
  const suspects = [...before.filter((one) => last.includes(one) || one.endsAt >= from), ...direct];
  return suspects.length > 0 ? suspects : entries;
}

import { countBefore, numbersOf } from '../../core/sequence.ts';
import { formatMs } from '../../core/text/duration.ts';
import { type History, memoizePerHistory } from '../../history/events.ts';
import type { WorkloadFacts } from '../../history/format/header.ts';
import { coveredMs, intervalAt, type Period } from '../../history/load-changes.ts';
import { downNodesIn, dueFrom, isStuck } from './down-nodes.ts';
import { amountOf, type Finding, type Measure } from './measure.ts';
import { diskStallsOf, hostOverloadsOf, type Stall, stallsOf } from './stalls.ts';

/** How stalls of the harness affect one finding. */
export type StallEffect =
  | { readonly kind: 'none' }
  /** The true value may differ by up to `byMs`. */
  | { readonly kind: 'blurred'; readonly byMs: number; readonly because: string }
  /** Nothing was polled for `forMs`. */
  | { readonly kind: 'paused'; readonly forMs: number; readonly because: string }
  | { readonly kind: 'doubtful'; readonly because: string };

/**
 * Determines how stalls of the harness affect a finding.
 * - A duration after a fault gets a margin of error from the stalls before the next fault or its own
 * end, whichever is later, if its measure declares that stalls have no other effect.
 * - If stalls only widen the gaps between polls, the resolution of the finding grows.
 * - A safety finding is inconclusive only if nothing was acknowledged just before a fault, because
 * those are the writes that the fault can destroy. Delayed operations are still valid.
 * - Any stall makes every other finding inconclusive.
 */
export function stallEffectOf(measure: Measure, finding: Finding, history: History): StallEffect {
  if (measure.stalls === 'none') return { kind: 'none' };
  const stalls = stallsOf(history);
  const { faultIndex, workload } = finding.subject;
  const span = spanOf(measure, finding, history);
  if (faultIndex !== undefined && span !== undefined) {
    return blurred(stalls.filter(overlaps(span)), longestDeadline(history));
  }
  if (measure.stalls === 'pause' && stalls.length > 0) {
    const forMs = Math.max(...stalls.map(({ ms }) => ms));
    return { kind: 'paused', forMs, because: describeStalls(stalls) };
  }
  if (measure.kind === 'safety' && workload !== undefined) {
    const unloaded = stalls.length === 0 ? [] : (faultsWithoutLoad(history).get(workload) ?? []);
    return inconclusive(
      stalls.filter((stall) => unloaded.some((moment) => overlaps(moment)(stall))),
    );
  }
  const slowBefore = measure.against === 'before' ? slowBeforeFaults(history) : undefined;
  return slowBefore === undefined
    ? inconclusive(stalls)
    : { kind: 'doubtful', because: slowBefore };
}

/**
 * Why the time before the first fault is no valid baseline, if the host was already overloaded
 * then.
 */
function slowBeforeFaults(history: History): string | undefined {
  const first = Math.min(...history.events.of('injected').map(({ t }) => t));
  return hostOverloadsOf(history).find(({ from }) => from < first)?.because;
}

/** An overload of the host that may have made a measured time longer. */
export interface HostDelay {
  /** A sentence. */
  readonly because: string;
  /** The largest possible delay. Infinite if the finding is not a duration after a fault. */
  readonly upToMs: number;
}

/** Applies only to timing measures: an overloaded host cannot shorten a time or damage data. */
export function hostDelayOf(
  measure: Measure,
  finding: Finding,
  history: History,
): HostDelay | undefined {
  if (measure.kind !== 'timing') return undefined;
  if (measure.excuse !== undefined) {
    const because = measure.excuse(history);
    return because === undefined ? undefined : { because, upToMs: Number.POSITIVE_INFINITY };
  }
  const { faultIndex } = finding.subject;
  const measured = spanOf(measure, finding, history);
  const span =
    measured ?? (faultIndex === undefined ? undefined : spanOfFault(history, faultIndex));
  const stuckFrom = isStillDown(finding) ? stuckSince(history) : Number.POSITIVE_INFINITY;
  const shortages = hostOverloadsOf(history).filter(({ from }) => from < stuckFrom);
  const slow = [...shortages, ...diskStallsOf(history)];
  const overlapping = span === undefined ? slow : slow.filter(overlaps(span));
  const [first] = overlapping;
  if (first === undefined) return undefined;
  if (measured === undefined) return { because: first.because, upToMs: Number.POSITIVE_INFINITY };
  // An overload can interrupt a recovery that is not stable yet, and it delays operations by up to
  // one deadline after it ends.
  const affected = overlapping.map(({ from, until }) => ({
    from: Math.max(measured.from, from - history.header.stabilityMs),
    until: until + longestDeadline(history),
  }));
  // It can also make the recovery start again, as a second election does. Only the longest time
  // without an overload is then the cluster's own.
  const ifRestartedMs = amountOf(finding) - longestBetween(affected, measured);
  return { because: first.because, upToMs: Math.max(coveredMs(affected), ifRestartedMs) };
}

/** The length of the longest part of `whole` that none of the periods covers. */
function longestBetween(periods: readonly Period[], whole: Period): number {
  let [ms, reached] = [0, whole.from];
  for (const { from, until } of periods.toSorted((one, other) => one.from - other.from)) {
    ms = Math.max(ms, from - reached);
    reached = Math.max(reached, until);
  }
  return Math.max(ms, whole.until - reached);
}

/**
 * The time from which all nodes that stayed down were stuck, so that more CPUs would not have
 * brought them back. Infinity if any was not stuck.
 */
function stuckSince(history: History): number {
  const nodes = downNodesIn(history, ({ after }) => after === 'faults');
  if (nodes.length === 0 || !nodes.every((node) => isStuck(node, history)))
    return Number.POSITIVE_INFINITY;
  return Math.max(...nodes.map((node) => dueFrom(node, history)));
}

/**
 * A stall can lengthen an outage by its own length, or hide an outage of that length. Responses
 * that arrived during it may also have counted as timeouts. The clients then reconnect, which takes
 * up to one deadline.
 */
function blurred(stalls: readonly Stall[], deadlineMs: number): StallEffect {
  if (stalls.length === 0) return { kind: 'none' };
  const byMs = stalls.reduce((sum, { ms }) => sum + ms + deadlineMs, 0);
  return { kind: 'blurred', byMs, because: describeStalls(stalls) };
}

const inconclusive = (stalls: readonly Stall[]): StallEffect =>
  stalls.length === 0 ? { kind: 'none' } : { kind: 'doubtful', because: describeStalls(stalls) };

function describeStalls(stalls: readonly Stall[]): string {
  const worst = stalls.reduce((most, stall) => (stall.ms > most.ms ? stall : most));
  const often = stalls.length === 1 ? 'late, by' : `${stalls.length} times late, by up to`;
  return `the harness itself was slow: ${often} ${formatMs(worst.ms)}${worst.why}`;
}

const overlaps =
  ({ from, until }: Period) =>
  (other: Period): boolean =>
    other.from <= until && other.until >= from;

/** The time range in which a stall affects a duration that was measured after a fault. */
function spanOf({ stalls }: Measure, finding: Finding, history: History): Period | undefined {
  const { faultIndex, step } = finding.subject;
  if (faultIndex === undefined || (stalls !== 'blur' && stalls !== 'blur-until-recovered')) return;
  const ofFault = spanOfFault(history, faultIndex);
  const whole = { ...ofFault, until: Math.max(ofFault.until, measuredUntil(finding, history)) };
  const counted = finding.outages?.filter(({ isCounted }) => isCounted) ?? [];
  const [first, last] = [counted[0], counted.at(-1)];
  if (first !== undefined && last !== undefined) {
    const { stabilityMs } = history.header;
    const from = Math.max(whole.from, first.from - stabilityMs - longestDeadline(history));
    return { from, until: last.until + stabilityMs };
  }
  // If no downtime was seen, a stall at any time may have hidden some.
  if (stalls === 'blur' || finding.status !== 'known' || finding.value === 0) return whole;
  const injectedAt = history.events
    .of('injected')
    .find((event) => event.index === faultIndex && event.step === step)?.t;
  const recovered = (injectedAt ?? whole.until) + finding.value + history.header.stabilityMs;
  return { ...whole, until: Math.min(whole.until, recovered) };
}

const isStillDown = (finding: Finding): boolean =>
  finding.status === 'censored' && finding.isHealedFirst !== true;

/** When a duration ended, which may be after the next fault. */
const measuredUntil = (finding: Finding, { events }: History): number =>
  isStillDown(finding)
    ? Number.POSITIVE_INFINITY
    : Math.max(...finding.evidence.flatMap((position) => events.at(position)?.t ?? []));

/** The time from the first step of a fault to the next fault. */
function spanOfFault({ events }: History, injection: number): Period {
  const injected = events.of('injected');
  const own = injected.filter(({ index }) => index === injection).map(({ t }) => t);
  const until = Math.min(
    ...injected
      .filter(({ index, t }) => index !== injection && t > Math.max(...own))
      .map(({ t }) => t),
  );
  return { from: Math.min(...own), until };
}

/** For each workload, the short periods just before faults in which none of its operations was acknowledged. */
const faultsWithoutLoad = memoizePerHistory((history): ReadonlyMap<string, readonly Period[]> => {
  const { header, events } = history;
  const periodsOf = (workload: WorkloadFacts): readonly Period[] => {
    const acknowledged = events.operations(workload.name).filter(({ outcome }) => outcome === 'ok');
    const times = numbersOf(acknowledged, ({ settledAt }) => settledAt).sort();
    return events.of('injected').flatMap(({ t: until }) => {
      const from =
        until - Math.max(workload.deadlineMs / 4, 2 * intervalAt(history, workload, until));
      const next = times[countBefore(times, (t) => t < from)] ?? Number.POSITIVE_INFINITY;
      return next <= until ? [] : { from, until };
    });
  };
  return new Map(header.workloads.map((workload) => [workload.name, periodsOf(workload)]));
});

const longestDeadline = ({ header }: History): number =>
  Math.max(...header.workloads.map(({ deadlineMs }) => deadlineMs));

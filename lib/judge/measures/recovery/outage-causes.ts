import type { Sequence } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { type InjectedFault, injectedFaults, isFault } from '../history/injections.ts';
import { memoizePerWorkload } from '../history/memoize.ts';
import {
  loadPeriods,
  type Probe,
  probesAffectedAt,
  probesDueIn,
  probesOf,
} from '../history/probes.ts';
import { type OutageSpan, outageSpans } from './outages.ts';

/** An outage, and the one fault or step that it is attributed to. Times are on the history's clock. */
export interface Outage extends OutageSpan {
  readonly cause: InjectedFault;
  /** Whether it counts from its cause, as a failover does. Otherwise it counts from its first bad probe. */
  readonly isFromCause: boolean;
  readonly start: number;
  /** The completion of `until`, or the end of the recording. */
  readonly end: number;
}

/**
 * Every outage since the first fault or step, in order. The outages follow from the probes alone.
 * The schedule only determines their causes, so none can fall between two of its entries.
 *
 * @param probes some or all of the workload, in order of due time
 */
export function outagesWithCauses(
  history: History,
  { name, deadlineMs }: WorkloadFacts,
  probes: Sequence<Probe>,
): readonly Outage[] {
  const entries = injectedFaults(history);
  const [first] = entries;
  if (first === undefined) return [];
  const { stabilityMs } = history.header;
  // An operation that a truncated history leaves open within its deadline has not failed.
  const decided = probesAffectedAt(probes, first.from).filter(
    ({ outcome, due }) => outcome !== 'open' || due + deadlineMs < history.events.endMs,
  );
  const outages: Outage[] = [];
  for (const period of loadPeriods(history, name)) {
    const own = probesDueIn(decided, period);
    for (const span of outageSpans(own, stabilityMs)) {
      const { from, until } = span;
      const before = entries.filter((one) => isWithinDeadline(from, one.from, deadlineMs));
      const { steadyAt } = before.at(-1) ?? first;
      const onset: Onset = {
        t: from.due,
        suspects: before.filter(({ at, endsAt }) => at >= steadyAt || endsAt > from.due),
        earlier: outages.filter(({ end }) => end > steadyAt),
        stabilityMs,
      };
      const cause = causeOf(onset) ?? first;
      const isFromCause = countsFrom(cause, onset);
      const start = isFromCause ? effectiveAt(cause, from) : from.due;
      const end = Math.max(start, until?.settledAt ?? own.at(-1)?.due ?? start);
      outages.push({ ...span, cause, isFromCause, start, end });
    }
  }
  return outages;
}

/** The outages in all probes of a workload. */
export const outagesOfWorkload = memoizePerWorkload((history, workload) =>
  outagesWithCauses(history, workload, probesOf(history, workload)),
);

/** The beginning of an outage, and what has happened since the run last found the cluster steady. */
interface Onset {
  readonly t: number;
  readonly suspects: readonly InjectedFault[];
  readonly earlier: readonly Outage[];
  readonly stabilityMs: number;
}

/**
 * Most steps are harmless. So an outage is attributed to a step, instead of an earlier fault, only
 * if it begins this soon after the step.
 */
const AFTER_STEP_MS = 1_000;

/**
 * The cause of an outage. The criteria are tried from the strongest to the weakest, and the latest
 * suspect that meets one is chosen.
 */
function causeOf({ t, suspects, earlier, stabilityMs }: Onset): InjectedFault | undefined {
  const hasCaused = (one: InjectedFault): boolean => earlier.some(({ cause }) => cause === one);
  const causes = suspects.filter(hasCaused);
  const current = causes.slice(Math.max(0, causes.findLastIndex(isFault)));
  const known = causes.at(-1);
  // An entry that overlapped the known cause has been harmless so far, so only later entries can
  // replace that cause. A step never replaces a fault.
  const newer = suspects.filter(
    (one) =>
      (isFault(one) || (one.kind === 'step' && known?.kind === 'step')) &&
      (!known || one.at >= known.endsAt),
  );
  return (
    suspects.findLast((one) => isFault(one) && t < one.at + stabilityMs) ??
    suspects.findLast((one) => one.kind === 'step' && t < one.at + AFTER_STEP_MS) ??
    current.findLast((one) => t < one.endsAt) ??
    newer.findLast((one) => t < one.endsAt) ??
    newer.at(-1) ??
    known ??
    suspects.findLast((one) => t < one.endsAt && one.kind === 'step') ??
    suspects.at(-1)
  );
}

/**
 * Whether an outage is measured from its cause, and not from its first bad probe. It is if the
 * service was never stable in between, or if the cause is still active and nothing else can explain
 * the outage.
 */
function countsFrom(cause: InjectedFault, { t, suspects, earlier, stabilityMs }: Onset): boolean {
  if (earlier.some((one) => one.cause === cause || one.end > cause.at)) return false;
  if (cause.isWrite || cause.changesLoad) return false;
  if (t < cause.at + stabilityMs) return true;
  if (suspects.some((one) => one.isWrite && one.endsAt > cause.at)) return false;
  const isBetween = (time: number): boolean => time > cause.at && time <= t;
  const hasRival = suspects.some((one) => isFault(one) && [one.at, one.endsAt].some(isBetween));
  return t < cause.endsAt && earlier.length === 0 && !hasRival;
}

/** A probe that has waited this long was blocked, and not merely in flight. */
const HELD_MS = 100;

/**
 * When a fault began to affect a bad probe: at the injection, or earlier if the probe failed
 * earlier. A server that stops cleanly may also block its clients from the signal until it exits.
 */
export function effectiveAt({ at, from }: InjectedFault, { due, settledAt }: Probe): number {
  const [earliest, latest] = [Math.max(from, due), Math.min(at, settledAt)];
  return latest - earliest > HELD_MS ? earliest : latest;
}

/** Whether a probe could still have been good at `t`: due later, or in flight and not overdue. */
export const isWithinDeadline = (
  { due, settledAt }: Probe,
  t: number,
  deadlineMs: number,
): boolean => due >= t || (settledAt > t && due + deadlineMs > t);

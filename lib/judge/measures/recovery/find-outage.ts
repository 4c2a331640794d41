import type { InjectedFault } from '../history/injections.ts';
import { type Probe, probesAffectedAt } from '../history/probes.ts';

/**
 * The effect of a fault on a sequence of probes. Times are on the history's clock, and durations
 * are in ms.
 */
export type Outage =
  | { readonly kind: 'none' }
  | {
      readonly kind: 'recovered';
      /** The first probe that was not good. */
      readonly from: Probe;
      /** The last bad probe before the service recovered. */
      readonly last: Probe;
      /** The first probe of the period in which all probes stayed good. */
      readonly until: Probe;
      readonly rtoMs: number;
    }
  | { readonly kind: 'lasting'; readonly from: Probe; readonly recordedMs: number }
  | { readonly kind: 'unseen'; readonly reason: string };

/**
 * Finds the outage that a fault caused.
 *
 * The outage begins with the first bad probe that was in flight at the fault or due after it. It
 * ends with the first period in which every probe is good for `stabilityMs`. RTO is the time from
 * the fault to the completion of the first probe of that period.
 *
 * A good response before the first bad probe is not a recovery. Failures after the stable period
 * are not attributed to this fault, nor is a probe that was still within its deadline at the next
 * fault. Failures since the earliest possible injection time belong to this fault, not to the
 * previous one. If such a failure came before `at`, RTO is measured from that failure.
 *
 * @param probes in order of due time
 */
export function outageAfter(
  { at, from: since, nextFrom }: InjectedFault,
  probes: readonly Probe[],
  { stabilityMs, deadlineMs }: { readonly stabilityMs: number; readonly deadlineMs: number },
): Outage {
  const concerned = probesAffectedAt(probes, since);
  const lastDue = concerned.at(-1)?.due ?? Number.NEGATIVE_INFINITY;
  const first = concerned.findIndex(({ good }) => !good);
  const from = concerned[first];
  if (from === undefined || isWithinDeadline(from, nextFrom, deadlineMs)) {
    return lastDue >= at + stabilityMs || nextFrom < Number.POSITIVE_INFINITY
      ? { kind: 'none' }
      : {
          kind: 'unseen',
          reason: `the recording ended less than ${stabilityMs} ms after the fault`,
        };
  }
  const stretch = stablePeriod(concerned.slice(first), stabilityMs);
  if (stretch === undefined) {
    return { kind: 'lasting', from, recordedMs: Math.max(0, lastDue - at) };
  }
  const { last = from, until } = stretch;
  const rtoMs = Math.max(0, until.settledAt - effectiveAt(at, from));
  return { kind: 'recovered', from, last, until, rtoMs };
}

/**
 * The latest time at which a fault took effect: its injection time, or an earlier failure of the
 * probe.
 */
export const effectiveAt = (at: number, { settledAt }: Probe): number => Math.min(at, settledAt);

/** Whether a probe could still have been good at `t`: due later, or in flight and not overdue. */
export const isWithinDeadline = (
  { due, settledAt }: Probe,
  t: number,
  deadlineMs: number,
): boolean => due >= t || (settledAt > t && due + deadlineMs > t);

/**
 * The first probe that starts a full stability window of good probes, and the last bad probe before
 * it.
 */
function stablePeriod(
  probes: readonly Probe[],
  stabilityMs: number,
): { readonly last: Probe | undefined; readonly until: Probe } | undefined {
  let last: Probe | undefined;
  let start: Probe | undefined;
  for (const probe of probes) {
    if (!probe.good) {
      last = probe;
      start = undefined;
    } else if (start === undefined) start = probe;
    else if (probe.due - start.due >= stabilityMs) return { last, until: start };
  }
  return undefined;
}

import { numbersOf, type Sequence } from '../../../core/sequence.ts';
import { intervalAt } from '../../../history/load-changes.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { eachFault } from '../history/each-fault.ts';
import { type InjectedFault, injectedFaults, subjectOf } from '../history/injections.ts';
import { firstDueFrom, type Probe, probesAffectedAt, probesOf } from '../history/probes.ts';
import { isWithinDeadline } from './outage-causes.ts';

/** Latency has recovered if its 95th percentile is within this factor of the steady phase's. */
const TOLERATED_FACTOR = 1.5;
const QUANTILE = 0.95;
/** The minimum number of probes in the steady phase for a meaningful 95th percentile. */
const STEADY_PROBES = 20;

/**
 * The recovery time until latency is back to normal. It ends at the first probe that starts a
 * stability window whose 95th percentile is within 1.5 times that of the steady phase.
 *
 * Latency is measured from the due time. A bad probe counts as slower than any limit.
 */
export const rtoPerformance: Measure = {
  name: 'rto.performance',
  unit: 'ms',
  kind: 'timing',
  against: 'before',
  includesQueueing: true,
  meaning:
    'from the fault until p95 latency stays within 1.5 times its value before the first fault',
  of: (history) => {
    const { workloads, stabilityMs } = history.header;
    const [first] = injectedFaults(history);
    if (first === undefined) return [];
    const steady = new Map(
      workloads.map((workload) => [
        workload.name,
        steadyPercentile(probesOf(history, workload), first.at),
      ]),
    );
    return eachFault(history, (injection, workload, probes): Finding => {
      const subject = { ...subjectOf(injection), workload: workload.name };
      const steadyMs = steady.get(workload.name) ?? 'the workload ran no operations';
      const base = { subject, evidence: [injection.evidence], note: '' };
      if (typeof steadyMs === 'string') return { ...base, status: 'unknown', reason: steadyMs };
      const resolution =
        intervalAt(history, workload, injection.at, injection.endsAt) + injection.uncertaintyMs;
      const allowedMs = TOLERATED_FACTOR * steadyMs;
      const note = `p95 was ${steadyMs.toFixed(1)} ms before the first fault, limit ${allowedMs.toFixed(1)} ms`;
      return latencyRecoveryAfter(injection, probes, {
        stabilityMs,
        allowedMs,
        base: { ...base, note, resolution },
      });
    });
  },
};

const latencyOf = ({ good, due, settledAt }: Probe): number =>
  good ? settledAt - due : Number.POSITIVE_INFINITY;

/**
 * The nearest-rank 95th percentile, in ms, of the probes due before `until`, or the reason why
 * there is none.
 */
function steadyPercentile(probes: Sequence<Probe>, until: number): number | string {
  const ordered = numbersOf(probes.slice(0, firstDueFrom(probes, until)), latencyOf).sort();
  const found = ordered[Math.ceil(QUANTILE * ordered.length) - 1];
  if (found === undefined || ordered.length < STEADY_PROBES) {
    return `no latency baseline: fewer than ${STEADY_PROBES} operations were due before the first fault`;
  }
  return Number.isFinite(found)
    ? found
    : 'no latency baseline: more than 5 % of operations failed or were late before the first fault';
}

interface Terms {
  readonly stabilityMs: number;
  readonly allowedMs: number;
  readonly base: Pick<Finding, 'subject' | 'evidence' | 'note'> & { readonly resolution: number };
}

function latencyRecoveryAfter(
  { at, from, nextFrom }: InjectedFault,
  probes: Sequence<Probe>,
  { stabilityMs, allowedMs, base }: Terms,
): Finding {
  const concerned = probesAffectedAt(probes, from);
  const isSlow = concerned.map((probe) => latencyOf(probe) > allowedMs);
  const firstSlow = concerned.find((probe) => latencyOf(probe) > allowedMs);
  const lastDue = concerned.at(-1)?.due ?? Number.NEGATIVE_INFINITY;
  const start = firstFastWindow(concerned, isSlow, stabilityMs);
  if (start === 'none' && lastDue < at + stabilityMs) {
    const reason = `the recording ended less than ${stabilityMs} ms after the fault`;
    return { ...base, status: 'unknown', reason };
  }
  if (start === 0 || firstSlow === undefined || isWithinDeadline(firstSlow, nextFrom, allowedMs)) {
    return { ...base, status: 'known', value: 0 };
  }
  const back = start === 'none' ? undefined : concerned.at(start);
  if (back === undefined) return { ...base, status: 'censored', atLeast: lastDue - at };
  const value = Math.round(Math.max(0, back.settledAt - at) * 1_000) / 1_000;
  const evidence = [...base.evidence, firstSlow.settled, back.settled];
  return { ...base, status: 'known', value, evidence };
}

/**
 * The position of the first fast probe that starts a window in which at most 5 % of probes are
 * slow. This is the same as a nearest-rank 95th percentile within the limit. The very first probe
 * may be slow itself: if its window qualifies, latency was never degraded.
 */
function firstFastWindow(
  probes: Sequence<Probe>,
  isSlow: Sequence<boolean>,
  windowMs: number,
): number | 'none' {
  const lastDue = probes.at(-1)?.due ?? Number.NEGATIVE_INFINITY;
  let end = 0;
  let slow = 0;
  for (let start = 0; start < probes.length; start += 1) {
    const due = probes.at(start)?.due ?? lastDue;
    if (lastDue - due < windowMs) break;
    while ((probes.at(end)?.due ?? Number.POSITIVE_INFINITY) < due + windowMs) {
      slow += isSlow.at(end) === true ? 1 : 0;
      end += 1;
    }
    const count = end - start;
    const isQuick = count - slow >= Math.ceil(QUANTILE * count);
    if (isQuick && (start === 0 || isSlow.at(start) === false)) return start;
    slow -= isSlow.at(start) === true ? 1 : 0;
  }
  return 'none';
}

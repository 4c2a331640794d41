import { sum } from '../../../core/lists.ts';
import { countBefore, numbersOf, type Sequence } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import { runCheck } from '../data-models/index.ts';
import { type InjectedFault, injectedFaults } from '../history/injections.ts';
import type { Probe } from '../history/probes.ts';

/** The wait for recovery lasts this much longer than the stability window (phases/health.ts). */
const QUIET_MS = 1_000;

/**
 * The lost writes that a fault may have destroyed, judged by the time of their acknowledgement.
 *
 * If the cluster recovered between two faults, and no write from the first second after that
 * recovery is lost, that second separates the losses of the two faults. Otherwise a write between
 * them counts for both.
 */
function lostTo(
  fault: InjectedFault,
  lost: Sequence<Probe>,
  { header, events }: History,
): Sequence<Probe> {
  const gapBetween = (from: number, until: number): number | undefined => {
    const recovered = events
      .of('steadiness')
      .find(({ t, index, steady }) => steady && index !== undefined && t > from && t <= until);
    if (recovered === undefined || !Number.isFinite(from)) return undefined;
    const gap = recovered.t - header.stabilityMs;
    const isQuiet = !lost.some(({ settledAt }) => settledAt > gap - QUIET_MS && settledAt <= gap);
    return isQuiet && gap > from ? gap : undefined;
  };
  const from = gapBetween(fault.previousAt, fault.at) ?? fault.previousAt;
  const isLast = !Number.isFinite(fault.nextFrom);
  const until = (isLast ? undefined : gapBetween(fault.at, fault.nextFrom)) ?? fault.nextFrom;
  return lost.filter(({ settledAt }) => settledAt > from && settledAt < until);
}

/**
 * How many writes of a workload each fault lost, keyed by the fault's position in the schedule.
 * Undefined if a final read is missing, or if a lost write cannot be attributed to exactly one
 * fault.
 */
export function lossesByFault(
  history: History,
  workload: string,
): ReadonlyMap<number, number> | undefined {
  const count = runCheck('lost', history).find((one) => one.workload.name === workload)?.count;
  if (count === undefined || count.missing !== undefined) return undefined;
  const { gone = [], value } = count;
  const faults = Map.groupBy(injectedFaults(history), ({ index }) => index);
  const losses = [...faults].map(([index, steps]): [number, number] => [
    index,
    new Set(
      steps.flatMap((step) => Array.from(lostTo(step, gone, history), ({ settled }) => settled)),
    ).size,
  ]);
  const attributed = sum(losses, ([, writes]) => writes);
  return attributed === value ? new Map(losses) : undefined;
}

/**
 * For each fault, by its position: how many writes of a workload were acknowledged between the end
 * of the previous fault and its own end. Only the lost writes show which kinds of operation are
 * writes, so all counts are 0 if nothing was lost.
 */
export function writesAtStake(history: History, workload: string): readonly number[] {
  const count = runCheck('lost', history).find((one) => one.workload.name === workload)?.count;
  const kinds = new Set(count?.gone?.map(({ f }) => f));
  const writes = history.events
    .operations(workload)
    .filter(({ f, outcome }) => outcome === 'ok' && kinds.has(f));
  const times = numbersOf(writes, ({ settledAt }) => settledAt).sort();
  const countUntil = (end: number): number => countBefore(times, (t) => t <= end);
  const ends = [...new Map(history.events.of('healed').map(({ index, t }) => [index, t])).values()];
  return ends.map((end, index) => Math.max(0, countUntil(end) - countUntil(ends[index - 1] ?? 0)));
}

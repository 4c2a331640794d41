import { isWithin, type Periods } from '../facts/periods.ts';
import { type Occurrences, sourceOf } from './count.ts';

export interface WeightOptions {
  readonly periods: Periods;
  /** The services of systems that had no problem, as machine/service. */
  readonly unaffected: ReadonlySet<string>;
  /** The services that did not come back. */
  readonly down: ReadonlySet<string>;
}

const LAST_LINES = 3;

/**
 * The factor on a line's severity for when, where and how often it was logged. `delayMs` is how long before that its
 * problem began.
 */
export function weightOf(
  seen: Occurrences,
  delayMs: number,
  { periods, unaffected, down }: WeightOptions,
): number {
  const { first } = seen;
  const source = sourceOf(first);
  // A start-up begins with harmless warnings, and a service that cannot start logs the reason last.
  if (periods.steady === undefined)
    return unaffected.has(source) ? 0 : repetition(seen) * (0.5 + 5 / (10 + seen.linesAfter));
  const isLast = down.has(source) && seen.linesAfter < LAST_LINES;
  const isShutdown = periods.shutdowns.some(
    (one) =>
      isWithin(first.t, one) &&
      (one.targets.includes(source) || one.targets.includes(first.machine)),
  );
  return (
    repetition(seen) *
    (isLast ? 1.25 : earliness(first.t, delayMs, periods)) *
    (isLast ? 1 : novelty(seen)) *
    (isShutdown && !isLast && !persists(seen) ? 0.25 : 1) *
    (unaffected.has(source) ? 0.3 : 1)
  );
}

/** The further factor for a line without any sign of a problem. It counts for more if its service says little else. */
export function plainWeightOf(seen: Occurrences, { periods }: WeightOptions): number {
  // Most lines of a start-up are harmless, and a start from existing data has new ones.
  if (periods.steady === undefined || seen.isAfterRestart)
    return seen.count > 2 && persists(seen) ? 1 : seen.linesAfter === 0 ? 0.6 : 0;
  return Math.min(2.5, Math.max(0.6, Math.sqrt(12 / seen.variety)));
}

const persists = ({ first, lastAt }: Occurrences): boolean => lastAt - first.t > 1_000;

/** A line that keeps coming shows a condition that lasts. A burst only shows many clients. */
const repetition = (seen: Occurrences): number =>
  persists(seen) ? 1 + Math.min(0.3, Math.log2(seen.count) / 10) : 1;

/** The last lines of an outage, and those after it, are mostly about the recovery. */
function earliness(t: number, delayMs: number, { outages }: Periods): number {
  const outage = outages.find((one) => isWithin(t, one));
  if (outage === undefined) {
    if (outages.some(({ from }) => t < from)) return 0.8;
    // A process that was blocked reports that only afterwards.
    return outages.some(({ to }) => t - to < 3_000) ? 0.4 : 0.25;
  }
  const lateness = Math.max(0, t - delayMs - outage.from) / Math.max(1, outage.to - outage.from);
  return 1 - 0.4 * lateness ** 2;
}

/**
 * A restarted service logs its start-up again. That matters only if it repeats a line more often, or stops at one.
 * A service that logs such a line without a restart has fallen back to an earlier state.
 */
function novelty({ count, countInStartup, linesAfter, isAfterRestart }: Occurrences): number {
  if (countInStartup === 0) return 1;
  if (!isAfterRestart) return 0.6;
  return count > countInStartup || linesAfter < LAST_LINES ? 0.35 : 0.1;
}

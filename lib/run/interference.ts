import type { Scenario } from '../core/model/scenario.ts';
import { entryName, isStep } from '../core/model/step.ts';
import { entrySpans } from './phases/durations.ts';

export interface PredictedFault {
  readonly index: number;
  /** The longest outage that is predicted for it. */
  readonly outageMs: number;
  /** The jitter of every entry of the schedule. */
  readonly jitters: readonly number[];
}

/**
 * Why the prediction for a fault does not apply at its place in the schedule. A prediction assumes
 * that the rest of the cluster is healthy, and runs as its files say, until the outage ends.
 */
export function interferenceWith(
  scenario: Scenario,
  { index, outageMs, jitters }: PredictedFault,
): string | undefined {
  const { schedule, setup = [] } = scenario;
  const step = setup.findIndex((one) => one.step.kind !== 'wait');
  if (step >= 0) return `setup step ${step + 1} may have changed the cluster`;
  const spans = entrySpans(scenario, jitters);
  const own = spans[index];
  if (own === undefined) return undefined;
  const isRecoveredBetween = (one: number, other: number): boolean => {
    const between = schedule.slice(Math.min(one, other) + 1, Math.max(one, other) + 1);
    const start = between.findLast(({ when }) => !('afterPreviousMs' in when));
    return start !== undefined && 'recoveredWithinMs' in start.when;
  };
  for (const [
    other,
    {
      fault: { kind, settings },
    },
  ] of schedule.entries()) {
    const span = spans[other];
    if (other === index || span === undefined || kind === 'none' || kind === 'wait') continue;
    const name = `${entryName(kind, other)} (${kind})`;
    if (isRecoveredBetween(index, other)) {
      if (other < index && kind === 'exec') return `${name} may have changed the cluster`;
    } else if (span.begin.leastMs > own.begin.leastMs) {
      if (span.begin.leastMs < own.begin.leastMs + outageMs)
        return `${name} may begin during the outage`;
    } else if (isStep(kind) || settings['services'] === 'stopped') {
      return `${name} may have changed the cluster`;
    } else if (span.end.leastMs >= own.begin.leastMs) {
      return `${name} may still be in effect`;
    }
  }
  return undefined;
}

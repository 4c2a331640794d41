import { fisher } from '../statistics/two-rates.ts';
import type { Arm } from './arms.ts';
import { isSame } from './claims.ts';
import { predictedFor } from './predicted-for.ts';
import { type PredictedTime, timeOf } from './predicted-times.ts';
import type { GateTrial } from './trial.ts';
import { breaking, type Violation } from './violations.ts';

/** It is asked after every run, so it is small: four of four against none of four is just enough. */
const BY_CHANCE = 0.015;

/**
 * Whether the candidate broke a bound on a time that the baseline breaks as easily. A scenario's bounds fit its own
 * files, and a site's times may lie on both sides of them: then one arm is often two runs ahead.
 *
 * @param trials those of its scenario
 */
export function mayBeChance(
  { claim, runs }: Violation,
  trials: readonly GateTrial[],
  predictions: readonly PredictedTime[],
): boolean {
  if (claim.measure.kind === 'safety') return false;
  const countedOf = (arm: Arm) => ({
    events: breaking(trials, arm, claim).length,
    n: trials.filter((trial) => trial.arm === arm).length,
  });
  const isForetoldOfBaseline = ({ scenario, findings }: GateTrial): boolean => {
    const predicted = predictedFor({ ...claim, scenario }, { predictions });
    const maxMs = predicted && timeOf(predicted.of.baseline)?.maxMs;
    const span = findings.find((one) => isSame(one, claim))?.span;
    return maxMs !== undefined && span !== undefined && span.atMost <= maxMs;
  };
  const [before, after] = [countedOf('baseline'), countedOf('candidate')];
  const isWithinReach = before.events > 0 || runs.some(isForetoldOfBaseline);
  return isWithinReach && fisher(before, after) > BY_CHANCE;
}

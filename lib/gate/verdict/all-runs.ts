import { type GatePlan, looksOf } from '../plan/plan.ts';
import type { PredictedTime } from '../predicted-times.ts';
import type { GateTrial } from '../run/trial.ts';
import { isSame, keyOf } from './assertions.ts';
import { compare } from './comparison.ts';
import { conclude, mustBeShown } from './conclude.ts';
import type { GateJudgement } from './gate-judgement.ts';
import { rateOf } from './rate.ts';
import { brokenByBoth, countsOf, timesOf } from './series.ts';
import { unshownClaims } from './unshown.ts';
import { violationsOf } from './violations.ts';

/** What a gate has run so far. */
export interface GateRuns {
  readonly plan: GatePlan;
  readonly trials: readonly GateTrial[];
  readonly predictions?: readonly PredictedTime[];
  /** Whether there will be no more runs: the pairs or the time are used up. */
  readonly isOver: boolean;
}

/** What all runs show together: recovery times and rates, compared after as many pairs as were planned. */
export function allRuns({ plan, trials, isOver }: GateRuns): GateJudgement {
  const done = plan.scenarios.map((scenario) => ({ scenario, pairs: pairsOf(trials, scenario) }));
  const series = done.map(({ scenario, pairs }) => ({
    looks: [
      ...new Set([
        ...looksOf(plan.pairs).filter((look) => look <= pairs),
        ...(isOver ? [pairs] : []),
      ]),
    ],
    times: [
      ...timesOf(trials, scenario),
      ...brokenByBoth(trials, scenario, violationsOf('baseline', trials, scenario)),
    ],
    counts: countsOf(trials, scenario),
  }));
  const shared = {
    margin: plan.margin,
    planned: plan.pairs,
    comparisons: Math.max(1, series.flatMap(({ times }) => times).length),
  };
  const comparisons = series.flatMap(({ looks, times }) =>
    times.map((one) => compare(one, { ...shared, looks })),
  );
  const counted = {
    plannedLooks: looksOf(plan.pairs).length,
    comparisons: Math.max(1, series.flatMap(({ counts }) => counts).length),
  };
  const rates = series.flatMap(({ looks, counts }) =>
    counts.map((one) => rateOf(one, { ...counted, looks })),
  );
  const faults = plan.scenarios.flatMap((scenario) =>
    violationsOf('baseline', trials, scenario).map((fault) => ({ ...fault, scenario })),
  );
  const unshown = plan.scenarios.flatMap((scenario) =>
    unshownClaims(
      trials,
      scenario,
      (claim) =>
        faults.some(
          (fault) => fault.scenario === scenario && keyOf(fault.claim) === keyOf(claim),
        ) && comparisons.some((one) => one.scenario === scenario && isSame(one, claim)),
    ),
  );
  const pairs = Math.min(...done.map((one) => one.pairs));
  const open = plan.scenarios.filter(
    (scenario) =>
      unshown.some((one) => one.scenario === scenario) ||
      comparisons.some((one) => one.scenario === scenario && mustBeShown(one)),
  );
  const found = {
    ...{ comparisons, rates, unshown, pairs, open },
    faults: faults.map(({ scenario, words }) => `${scenario}: ${words}`),
    outOfSight: plan.outOfSight ?? [],
  };
  return { ...found, ...conclude(found, { shared, isOver }) };
}

/** Pairs whose runs are both over. */
function pairsOf(trials: readonly GateTrial[], scenario: string): number {
  const of = (wanted: GateTrial['arm']) =>
    trials.filter((trial) => trial.scenario === scenario && trial.arm === wanted).length;
  return Math.min(of('baseline'), of('candidate'));
}

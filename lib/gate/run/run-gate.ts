import type { Clock } from '../../core/clock.ts';
import { failedToBegin } from '../../core/errors.ts';
import { withLesserClaim } from '../asking-less.ts';
import { FEWEST_PAIRS, type GatePlan, orderOf } from '../plan/plan.ts';
import type { PredictedTime } from '../predicted-times.ts';
import { type ShortBudget, shortBudget } from '../short-budget.ts';
import type { GateRuns } from '../verdict/all-runs.ts';
import type { GateJudgement } from '../verdict/gate-judgement.ts';
import { judgeGate } from '../verdict/judge-gate.ts';
import { isUnformed, isUnsteady, regressionsIn } from '../verdict/regressions.ts';
import { pairRunner, type RunTrial } from './run-pair.ts';
import { brokenTrial, type GateTrial } from './trial.ts';

export interface RunGateOptions {
  readonly plan: GatePlan;
  readonly predictions?: readonly PredictedTime[];
  readonly run: RunTrial;
  readonly clock: Clock;
  /** No pair is begun that would probably end later than this after the gate's begin; ms. */
  readonly budgetMs?: number | undefined;
  /** Whether somebody wants more pairs although the verdict is sure. */
  readonly goesOn?: ((judgement: GateJudgement) => boolean) | undefined;
  /** Told of every run, and what all so far say. */
  readonly onTrial?: (trial: GateTrial, judgement: GateJudgement) => void;
  /** Told of every run that does not count: `setAside` of the result. */
  readonly onSetAside?: (trial: GateTrial) => void;
  /** Told once, as soon as the pairs so far show it. */
  readonly onShortBudget?: (short: ShortBudget) => void;
}

export interface GateResult {
  readonly trials: readonly GateTrial[];
  /** Runs that do not count: this host was too slow for both arms at once, and they were done again. */
  readonly setAside: readonly GateTrial[];
  readonly judgement: GateJudgement;
  /** `sure`: more runs would change nothing. */
  readonly endedBy: 'sure' | 'pairs' | 'budget';
}

/**
 * Runs baseline and candidate in pairs under the same seeds, until the verdict is sure, or the pairs or the time are
 * used up. Which of them begins takes turns (A B B A ...), also where they run side by side.
 */
export async function runGate(options: RunGateOptions): Promise<GateResult> {
  const { plan, run, clock, budgetMs = Number.POSITIVE_INFINITY } = options;
  const { predictions = [], onTrial = () => {}, onSetAside = () => {} } = options;
  const trials: GateTrial[] = [];
  const setAside: GateTrial[] = [];
  const runPair = pairRunner(unbroken(run), (trial) => {
    setAside.push(trial);
    onSetAside(trial);
  });
  const runs = { plan, predictions, trials };
  const end = (endedBy: GateResult['endedBy']): GateResult => {
    const over = { ...runs, isOver: true };
    const last = endedBy === 'budget' ? cutShort(judgeGate(over), over) : judgeGate(over);
    return { trials, setAside, endedBy, judgement: withLesserClaim(last, over) };
  };
  const beganAt = clock.now();
  const done = new Map(plan.scenarios.map((scenario) => [scenario, 0]));
  let longestMs = 0;
  let short: ShortBudget | undefined;
  let judgement = judgeGate({ ...runs, isOver: false });
  for (;;) {
    const open = judgement.isSure ? plan.scenarios : judgement.open;
    const scenario = nextScenario({ plan, done, trials, ...judgement, open });
    if (scenario === undefined) return end('pairs');
    const pairBeganAt = clock.now();
    if (pairBeganAt - beganAt + longestMs > budgetMs) return end('budget');
    const pair = done.get(scenario) ?? 0;
    const keys = orderOf(pair).map((arm) => ({ scenario, arm, pair, seed: plan.seed + pair }));
    for await (const ended of runPair(keys)) {
      trials.push(...ended);
      // What is sure of a scenario stays so: time is better spent on the others.
      judgement = judgeGate({ ...runs, isOver: false });
      for (const trial of ended) onTrial(trial, judgement);
      if (judgement.isSure && !options.goesOn?.(judgement))
        return { trials, setAside, judgement, endedBy: 'sure' };
    }
    done.set(scenario, pair + 1);
    longestMs = Math.max(longestMs, clock.now() - pairBeganAt);
    if (short !== undefined) continue;
    const usedMs = clock.now() - beganAt;
    short = shortBudget({ budgetMs, usedMs, planned: plan.pairs, done, open: judgement.open });
    if (short !== undefined) options.onShortBudget?.(short);
  }
}

/** More pairs are no advice where there was no time for those that were planned. */
function cutShort(judgement: GateJudgement, { plan, trials }: GateRuns): GateJudgement {
  const isSuspected = judgement.open.some((one) => regressionsIn(trials, one).length > 0);
  if (judgement.isSure || (judgement.evidence.length > 0 && !isSuspected)) return judgement;
  const needed = judgement.enough?.pairs;
  const estimate = needed === undefined ? '' : `, and about ${needed} would be enough`;
  const more = needed !== undefined && needed > plan.pairs ? `, with --trials ${needed}` : '';
  const when =
    judgement.pairs === 0
      ? 'before every scenario had run'
      : `after ${judgement.pairs} of ${plan.pairs} pairs${estimate}`;
  const next = `The time was up ${when}: give it a larger --budget${more}.`;
  return { ...judgement, next };
}

interface SoFar extends Pick<GateResult, 'trials'>, Pick<GateJudgement, 'open' | 'comparisons'> {
  readonly plan: GatePlan;
  /** Pairs of runs, by scenario. */
  readonly done: ReadonlyMap<string, number>;
}

/**
 * Of which scenario the next pair is: each has its turn, but one in which the candidate alone went wrong, has a
 * regression in most runs, or did worse in every run, is run again at once: a few more tell whether that was chance.
 * Undefined when there is nothing left to run.
 */
function nextScenario({ plan, done, open, trials, comparisons }: SoFar): string | undefined {
  const doneOf = (scenario: string) => done.get(scenario) ?? 0;
  const left = plan.scenarios.filter(
    (scenario) =>
      doneOf(scenario) === 0 || (open.includes(scenario) && doneOf(scenario) < plan.pairs),
  );
  const hasFailed = (scenario: string, arm: GateTrial['arm']) =>
    trials.some((one) => one.scenario === scenario && one.arm === arm && wentWrong(one));
  const suspect = left.find(
    (scenario) =>
      comparisons.some((one) => one.scenario === scenario && one.leansWorse) ||
      regressionsIn(trials, scenario).some(({ runs }) => 2 * runs.length > doneOf(scenario)) ||
      (doneOf(scenario) < FEWEST_PAIRS &&
        hasFailed(scenario, 'candidate') &&
        !hasFailed(scenario, 'baseline')),
  );
  return suspect ?? left.toSorted((one, other) => doneOf(one) - doneOf(other))[0];
}

const wentWrong = (trial: GateTrial): boolean =>
  trial.verdict === 'fail' ||
  trial.claims.some(({ verdict }) => verdict === 'unknown') ||
  trial.stayedAway !== undefined ||
  isUnsteady(trial) ||
  isUnformed(trial);

/** What keeps a run from beginning is a trial as well, but for the first one. */
function unbroken(run: RunTrial): RunTrial {
  let runsBefore = 0;
  return async (key, tellRoom) => {
    const before = runsBefore;
    runsBefore += 1;
    try {
      return await run(key, tellRoom);
    } catch (error) {
      return brokenTrial(failedToBegin(error, { runsBefore: before }), key);
    }
  };
}

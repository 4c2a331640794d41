import type { Clock } from '../../../core/async/clock.ts';
import { failedToBegin } from '../../../core/errors/errors.ts';
import type { GatePlan } from '../plan/plan.ts';
import type { PredictedTime } from '../plan/predicted-times.ts';
import type { Share } from '../plan/share.ts';
import { runsOf } from '../verdict/groups.ts';
import { judgeGate } from '../verdict/judge.ts';
import type { GateJudgement } from '../verdict/judgement.ts';
import { withNextStep } from '../verdict/next-step.ts';
import type { Sample } from '../verdict/outcome.ts';
import type { Need } from '../verdict/regressions.ts';
import { timeLeftMs } from '../verdict/time-left.ts';
import type { GateTrial } from '../verdict/trial.ts';
import { type BeforeSamplesOptions, beforeSamples } from './before-samples.ts';
import { type PairEvents, samplePairs } from './sample-pairs.ts';
import { brokenTrial } from './trial.ts';
import type { RunTrial } from './trial-control.ts';
import { usefulNeeds } from './useful-needs.ts';

/** Callbacks for the progress of a gate. */
export interface GateEvents extends PairEvents, Pick<BeforeSamplesOptions, 'onRollout'> {
  readonly onSample?: (sample: Sample, judgement: GateJudgement) => void;
  readonly onTrial?: (trial: GateTrial, judgement: GateJudgement) => void;
  /** Called once, as soon as the gate's speed so far suggests that it needs more than its budget. */
  readonly onOverBudget?: (times: Readonly<Record<'neededMs' | 'budgetMs', number>>) => void;
}

export interface RunGateOptions extends GateEvents, BeforeSamplesOptions {
  readonly predictions?: readonly PredictedTime[];
  /** For a shard: the pairs that it takes. */
  readonly share?: Share | undefined;
  readonly clock: Clock;
  /** The time budget in ms. The gate starts nothing that would probably exceed it. */
  readonly budgetMs?: number | undefined;
  /** Whether the caller wants more samples of the compared times, although a pass needs none. */
  readonly goesOn?: ((judgement: GateJudgement) => boolean) | undefined;
}

export interface GateResult {
  readonly trials: readonly GateTrial[];
  /** Runs that do not count: this host was too slow to form both clusters at once. */
  readonly setAside: readonly GateTrial[];
  readonly judgement: GateJudgement;
  /** `sure`: more samples would change nothing. */
  readonly endedBy: 'sure' | 'pairs' | 'budget';
}

/**
 * Samples baseline and candidate until the verdict is certain, or the samples or the time are used
 * up.
 */
export async function runGate(options: RunGateOptions): Promise<GateResult> {
  const { plan, predictions = [], clock, budgetMs = Number.POSITIVE_INFINITY } = options;
  const run = catchingStartFailures(options.run);
  const startedAt = clock.now();
  const endBy = startedAt + budgetMs;
  const setAside: GateTrial[] = [];
  let trials = options.earlier ?? [];
  let live: readonly Sample[] = [];
  let judgement = judgeGate({ plan, trials });
  let samplingFrom = startedAt;
  let isOverBudget = false;
  const judge = (): void => {
    judgement = judgeGate({ plan, trials, live });
  };
  const needs = (): readonly Need[] | undefined => {
    if (judgement.isSure && judgement.kind !== 'pass') return undefined;
    const useful = usefulNeeds(judgement, { plan, trials, live });
    return [...useful, ...(options.goesOn?.(judgement) ? moreOfCompared(plan) : [])];
  };
  const checkBudget = (): void => {
    if (isOverBudget || options.onOverBudget === undefined) return;
    const leftMs = timeLeftMs(judgement, { plan, trials, live }, clock.now() - samplingFrom);
    const neededMs = clock.now() - startedAt + leftMs;
    isOverBudget = leftMs > 0 && neededMs > budgetMs;
    if (isOverBudget) options.onOverBudget({ neededMs, budgetMs });
  };
  const onTrial = (trial: GateTrial): void => {
    trials = [...trials, trial];
    live = live.filter((sample) => runsOf([sample], [trial]).length === 0);
    judge();
    options.onTrial?.(trial, judgement);
  };
  const end = (ranOutOf: 'pairs' | 'budget'): GateResult => {
    const endedBy = judgement.isSure ? 'sure' : ranOutOf;
    const spent = {
      budgetMs,
      totalMs: clock.now() - startedAt,
      samplingMs: clock.now() - samplingFrom,
    };
    const advised = withNextStep(judgement, { plan, predictions, trials, endedBy, spent });
    return { trials, setAside, endedBy, judgement: advised };
  };

  if (needs() === undefined) return end('pairs');
  for await (const trial of beforeSamples({ ...options, run })) {
    onTrial(trial);
    if (needs() === undefined) return end('pairs');
    if (clock.now() > endBy) return end('budget');
  }
  samplingFrom = clock.now();
  const ranOutOf = await samplePairs({
    ...options,
    run,
    endBy,
    needs,
    onTrial,
    trials: () => trials,
    onPair: (pair) => {
      options.onPair?.(pair);
      if (trials.some((trial) => trial.scenario === pair.scenario.name)) checkBudget();
    },
    onSample: (sample) => {
      live = [...live, sample];
      judge();
      options.onSample?.(sample, judgement);
      if (live.length >= SAMPLES_FOR_SPEED) checkBudget();
    },
    onSetAside: (runs) => {
      setAside.push(...runs);
      trials = trials.filter((trial) => !runs.includes(trial));
      judge();
    },
  });
  return end(ranOutOf);
}

/** Fewer samples mostly show how long the first cluster took to form. */
const SAMPLES_FOR_SPEED = 4;

const moreOfCompared = ({ sampling }: GatePlan): readonly Need[] =>
  sampling.flatMap(({ name: scenario, faults }) =>
    faults
      .filter(({ isCompared }) => isCompared)
      .map(({ index: fault }): Need => ({ scenario, fault, takes: 'sample', isUrgent: false })),
  );

/**
 * Turns a failure to start a run into a trial with the verdict `error`. For the first run, the
 * error is thrown.
 */
function catchingStartFailures(run: RunTrial): RunTrial {
  let runsBefore = 0;
  return async (key, control) => {
    const before = runsBefore;
    runsBefore += 1;
    try {
      return await run(key, control);
    } catch (error) {
      return brokenTrial(failedToBegin(error, { runsBefore: before }), key);
    }
  };
}

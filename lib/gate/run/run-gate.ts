import type { Clock } from '../../core/async/clock.ts';
import { throwIfInterrupted } from '../../core/async/signals.ts';
import { codeOf, failedToBegin } from '../../core/errors/errors.ts';
import type { Usage } from '../../history/usage.ts';
import type { Arm } from '../diff/arms.ts';
import { AMPLE_PAIRS, type GatePlan, type Share, UNLIMITED_PAIRS } from '../plan/plan.ts';
import type { PredictedTime } from '../plan/predicted-times.ts';
import { withChangedFirst } from '../plan/sampling.ts';
import { blocksPass } from '../verdict/comparison.ts';
import { describeUnused, isReleaseEnough } from '../verdict/exercised/unused.ts';
import type { GateRun } from '../verdict/gate-run.ts';
import { runsOf } from '../verdict/groups.ts';
import { type GateRuns, judgeGate } from '../verdict/judge.ts';
import type { GateJudgement } from '../verdict/judgement.ts';
import { timeLeftMs, withNextStep } from '../verdict/next-step.ts';
import type { Outcome, Sample } from '../verdict/outcome.ts';
import type { Need } from '../verdict/regressions.ts';
import { type NextRun, nextRun } from '../verdict/rehearsal/controls.ts';
import { type BeforeSamplesOptions, beforeSamples, rehearse } from './before-samples.ts';
import { brokenRun } from './from-report.ts';
import { interruptedJudgement, interruptedRun } from './interrupted.ts';
import type { PairPlan } from './pair-state.ts';
import type { Runner } from './run-control.ts';
import { type PairEvents, type SamplePairsOptions, samplePairs } from './sample-pairs.ts';

/** Callbacks for the progress of a gate. */
export interface GateEvents extends PairEvents, Pick<BeforeSamplesOptions, 'onRehearsal'> {
  readonly onSample?: (sample: Sample, judgement: GateJudgement) => void;
  readonly onRun?: (run: GateRun, judgement: GateJudgement) => void;
  /** Called before the samples, if the playbooks have not used all of the change. */
  readonly onUnused?: (because: string) => void;
  /** Called once, as soon as the gate's speed so far suggests that it needs more than its budget. */
  readonly onOverBudget?: (times: Readonly<Record<'neededMs' | 'budgetMs', number>>) => void;
}

export interface RunGateOptions
  extends GateEvents,
    Omit<BeforeSamplesOptions, 'provision' | 'onRoomFor'> {
  /** See `PreparedGate`. */
  readonly provision?:
    | ((arm: Arm, onUsage: (usage: Usage) => void) => Promise<string | undefined>)
    | undefined;
  /** Resolves to earlier runs that can stand for the baseline in the first pair of their scenarios. */
  readonly findBaselines?: (() => Promise<readonly GateRun[]>) | undefined;
  readonly predictions?: readonly PredictedTime[];
  /** For a shard: the pairs that it takes. */
  readonly share?: Share | undefined;
  readonly clock: Clock;
  /** The signal that aborts the runs. The verdict is then `error`, whatever they report. */
  readonly signal?: AbortSignal | undefined;
  /** The time budget in ms. The gate starts nothing that would probably exceed it. */
  readonly budgetMs?: number | undefined;
  /** Whether the caller wants more samples of the compared times, although a pass needs none. */
  readonly goesOn?: ((judgement: GateJudgement) => boolean) | undefined;
}

export interface GateResult extends Pick<GateRuns, 'provisioned'> {
  readonly runs: readonly GateRun[];
  /** Runs that do not count: this host was too slow to form both clusters at once. */
  readonly setAside: readonly GateRun[];
  readonly judgement: GateJudgement;
  /** `sure`: more samples would change nothing. */
  readonly endedBy: 'sure' | 'pairs' | 'budget' | 'interrupted';
}

/**
 * Samples baseline and candidate until the verdict is certain, or the samples or the time are used
 * up.
 */
export async function runGate(options: RunGateOptions): Promise<GateResult> {
  const { signal } = options;
  const gate = new GateState(options);
  const ended = takeRuns(gate, options);
  await Promise.allSettled([ended]);
  return throwIfInterrupted(signal).then(
    () => ended,
    // The step that was interrupted may know a better next step.
    async (reason: unknown) => {
      const thrown = await ended.catch((error: unknown) => error);
      return gate.interrupted(codeOf(thrown) === 'INTERRUPTED' ? thrown : reason);
    },
  );
}

async function takeRuns(gate: GateState, options: RunGateOptions): Promise<GateResult> {
  const runner = catchingStartFailures(options.runner);
  /** Takes the runs that an undecided rehearsal still needs. A control runs even if the budget is used up. */
  const followUp = async (ranOutOf: 'pairs' | 'budget'): Promise<GateResult> => {
    const isWanted = ({ arm }: NextRun): boolean =>
      gate.mayStillFail && (arm === 'baseline' || options.clock.now() < gate.endBy);
    for await (const run of rehearse({ ...options, runner }, gate.runs, isWanted)) gate.addRun(run);
    return gate.result(ranOutOf);
  };
  if (gate.cannotPass) return gate.result('pairs');
  const provision = async (arm: Arm) => options.provision?.(arm, (usage) => gate.addUsage(usage));
  // A rehearsal loads every system, and restarts all machines. So its last estimate of the host's
  // capacity holds for the scenarios too.
  const rooms = new Map<string, number>();
  const onRoomFor = (rehearsal: string, pairs: number): void => void rooms.set(rehearsal, pairs);
  const before = { ...options, provision, runner, onRoomFor };
  for await (const run of beforeSamples(before, () => gate.isReleaseEnough)) {
    gate.addRun(run);
    if (gate.cannotPass) return gate.result('pairs');
    if (options.clock.now() > gate.endBy) return followUp('budget');
  }
  if (gate.cannotPass) return gate.result('pairs');
  // The release has shown which services the change reaches.
  const changed = gate.runs.flatMap(({ restarted = [] }) => restarted);
  const plan = withChangedFirst(options.plan, changed);
  const stored = (await options.findBaselines?.()) ?? [];
  const roomForPairs = rooms.size === 0 ? 0 : Math.min(...rooms.values());
  const sampling = { ...options, plan, runner, stored, roomForPairs };
  gate.beginSampling();
  if (
    plan.sampling.length > 1 &&
    plan.rehearsals?.some((one) => nextRun(one, gate.runs, plan.margin))
  ) {
    // The first scenario may decide sooner than more rehearsals. It gets a second pair only if it looks worse.
    const first = { ...plan, sampling: plan.sampling.slice(0, 1) };
    const mayFailSoon = ({ scenario, isUrgent }: Need): boolean =>
      isUrgent || gate.runs.filter((one) => one.scenario === scenario).length < 2;
    await followUp(await takeSamples(gate, { ...sampling, plan: first }, mayFailSoon));
  }
  return followUp(await takeSamples(gate, sampling));
}

function takeSamples(
  gate: GateState,
  options: RunGateOptions & Pick<SamplePairsOptions, 'stored' | 'roomForPairs'>,
  isWanted: (need: Need) => boolean = () => true,
): Promise<'pairs' | 'budget'> {
  return samplePairs({
    ...options,
    endBy: gate.endBy,
    needs: () => gate.needs()?.filter(isWanted),
    runs: () => gate.runs,
    onPair: (pair) => gate.beginPair(pair),
    onSample: (sample) => gate.addSample(sample),
    onRun: (run) => gate.addRun(run),
    onSetAside: (runs) => gate.setAside(runs),
  });
}

/** What a running gate has measured, how that is judged, and how much time it has taken. */
class GateState {
  readonly #options: RunGateOptions;
  readonly #startedAt: number;
  readonly #budgetMs: number;
  readonly #setAside: GateRun[] = [];
  #runs: GateRuns & { readonly live: readonly Sample[] };
  #judgement: GateJudgement;
  #samplingFrom: number;
  #isOverBudget = false;

  constructor(options: RunGateOptions) {
    const { plan, clock, earlier = [], budgetMs = Number.POSITIVE_INFINITY } = options;
    this.#options = options;
    this.#startedAt = clock.now();
    this.#samplingFrom = this.#startedAt;
    this.#budgetMs = budgetMs;
    this.#runs = { plan, runs: earlier, live: [] };
    this.#judgement = judgeGate(this.#runs);
  }

  get runs(): readonly GateRun[] {
    return this.#runs.runs;
  }

  get endBy(): number {
    return this.#startedAt + this.#budgetMs;
  }

  get cannotPass(): boolean {
    return this.#judgement.isSure && this.#judgement.kind !== 'pass';
  }

  get isReleaseEnough(): boolean {
    return isReleaseEnough(this.#runs);
  }

  get mayStillFail(): boolean {
    return this.#judgement.kind === 'unknown';
  }

  /** The questions that are still undecided; undefined if the runs should end. */
  needs(): readonly Need[] | undefined {
    if (this.cannotPass) return undefined;
    const { plan, goesOn } = this.#options;
    const useful = usefulNeeds(this.#judgement, this.#runs);
    return [...useful, ...(goesOn?.(this.#judgement) ? moreOfCompared(plan) : [])];
  }

  addUsage(usage: Usage): void {
    this.#update({ provisioned: [...(this.#runs.provisioned ?? []), usage] });
  }

  beginSampling(): void {
    const unused = describeUnused(this.#runs);
    if (unused !== undefined) this.#options.onUnused?.(unused);
    this.#samplingFrom = this.#options.clock.now();
  }

  beginPair(pair: PairPlan): void {
    this.#options.onPair?.(pair);
    if (this.runs.some(({ scenario }) => scenario === pair.scenario.name)) this.#checkBudget();
  }

  addSample(sample: Sample): void {
    this.#update({ live: [...this.#runs.live, sample] });
    this.#options.onSample?.(sample, this.#judgement);
    if (this.#runs.live.length >= SAMPLES_FOR_SPEED) this.#checkBudget();
  }

  addRun(ended: GateRun): void {
    const { signal } = this.#options;
    const run = signal?.aborted ? interruptedRun(ended, signal.reason) : ended;
    this.#update({
      runs: [...this.runs, run],
      live: this.#runs.live.filter((sample) => runsOf([sample], [run]).length === 0),
    });
    this.#options.onRun?.(run, this.#judgement);
  }

  setAside(spoilt: readonly GateRun[]): void {
    this.#setAside.push(...spoilt);
    this.#update({ runs: this.runs.filter((run) => !spoilt.includes(run)) });
  }

  result(ranOutOf: 'pairs' | 'budget'): GateResult {
    const { plan, predictions = [] } = this.#options;
    const { runs, provisioned } = this.#runs;
    const endedBy = this.#judgement.isSure ? 'sure' : ranOutOf;
    const spent = this.#spent();
    const judgement = withNextStep(this.#judgement, {
      plan,
      predictions,
      runs,
      provisioned,
      endedBy,
      spent,
    });
    return { runs, provisioned, setAside: this.#setAside, endedBy, judgement };
  }

  interrupted(reason: unknown): GateResult {
    const { runs, provisioned } = this.#runs;
    const judgement = interruptedJudgement(this.#judgement, reason);
    return { runs, provisioned, setAside: this.#setAside, endedBy: 'interrupted', judgement };
  }

  #update(changes: Partial<GateRuns>): void {
    this.#runs = { ...this.#runs, ...changes };
    this.#judgement = judgeGate(this.#runs);
  }

  #checkBudget(): void {
    const { onOverBudget } = this.#options;
    if (this.#isOverBudget || onOverBudget === undefined) return;
    const { budgetMs, totalMs, samplingMs } = this.#spent();
    const leftMs = timeLeftMs(this.#judgement, this.#runs, samplingMs);
    const neededMs = totalMs + leftMs;
    this.#isOverBudget = leftMs > 0 && neededMs > budgetMs;
    if (this.#isOverBudget) onOverBudget({ neededMs, budgetMs });
  }

  #spent(): Readonly<Record<'budgetMs' | 'totalMs' | 'samplingMs', number>> {
    const now = this.#options.clock.now();
    return {
      budgetMs: this.#budgetMs,
      totalMs: now - this.#startedAt,
      samplingMs: now - this.#samplingFrom,
    };
  }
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
 * Turns a failure to start a run into a result with the verdict `error`. For the first run, the
 * error is thrown.
 */
function catchingStartFailures(runner: Runner): Runner {
  let runsBefore = 0;
  return async (key, control) => {
    const before = runsBefore;
    runsBefore += 1;
    try {
      return await runner(key, control);
    } catch (error) {
      return brokenRun(failedToBegin(error, { runsBefore: before }), key);
    }
  };
}

/**
 * The needs that more samples may meet. Without `--trials`, a fault that is never proven, or a
 * problem that never occurs again, would otherwise use up the whole budget.
 */
function usefulNeeds(
  { needs, unshown, comparisons, regressions }: GateJudgement,
  { plan, runs, live = [] }: GateRuns,
): readonly Need[] {
  if (plan.pairs !== UNLIMITED_PAIRS) return needs;
  const lacking = [
    ...unshown,
    ...regressions.filter(({ outcomes }) => outcomes.length === 1),
    ...comparisons
      .filter((one) => blocksPass(one) && one.pairs === 0)
      .map(({ scenario, fault }) => ({ scenario, fault: fault?.index })),
  ];
  return needs.filter(({ scenario, fault }) => {
    if (!lacking.some((one) => one.scenario === scenario && one.fault === fault)) return true;
    const isOwn = (one: Outcome): boolean => one.scenario === scenario && one.arm === 'candidate';
    const own = runs.filter(isOwn);
    const samples = [...own.flatMap((run) => run.samples), ...live.filter(isOwn)];
    return Math.max(own.length, samples.filter((one) => one.fault === fault).length) < AMPLE_PAIRS;
  });
}

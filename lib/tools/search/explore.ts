import { relative } from 'node:path';
import type { Clock } from '../../core/async/clock.ts';
import { failedToBegin, messageOf } from '../../core/errors/errors.ts';
import { seconds } from '../../core/text/duration.ts';
import { longestOutage } from '../../judge/measures/assertions.ts';
import { rulesOutPass } from '../../judge/verdict/gap.ts';
import type { Report } from '../../judge/verdict/report.ts';
import type { VerdictKind } from '../../judge/verdict/verdict.ts';
import type { SurvivalPromise } from '../../model/product/survival-promise.ts';
import { chaos } from '../../model/scenario/chaos.ts';
import { describeNodeEvent } from '../../model/scenario/node-event.ts';
import { type Scenario, withSchedule } from '../../model/scenario/scenario.ts';
import { wasJudged } from '../../report/facts/failure.ts';
import type { Job, Outcome } from '../../run/run-many.ts';
import { type Coverage, coverageOf, type Tried, triedIn } from './coverage.ts';
import { episodesOf, suspectIn } from './fewest-faults.ts';
import {
  causeOf,
  confirmed,
  type Finding,
  isSameCause,
  type RunAgain,
  reduced,
  type Trial,
} from './findings.ts';
import { type GeneratedSchedule, ScheduleGenerator } from './generate.ts';
import type { GeneratedFault } from './moments.ts';
import { describeMove } from './moves.ts';
import { type Violation, violationIn } from './violation.ts';

/** A scenario that is about to be run. */
export interface Attempt extends Job {
  readonly seed: number;
  /** What the run is for, for the user. */
  readonly purpose: string;
  /** Set for a new schedule, and not for a run that shrinks or confirms a violation. */
  readonly made?: GeneratedSchedule;
}

/** The result of a run, and where its files are stored. */
export interface AttemptRun {
  readonly report: Report;
  /** The scenario file. */
  readonly file?: string | undefined;
  readonly folder?: string | undefined;
}

/** The summary of the run of one schedule. */
export interface Explored extends Pick<AttemptRun, 'file' | 'folder'> {
  readonly index: number;
  readonly seed: number;
  readonly scenario: string;
  readonly title: string;
  readonly verdict: VerdictKind;
  readonly because: string;
  readonly replay: string;
  /** Set if it is unknown only because an event did not come. */
  readonly missedEvent?: true;
  /** The waivers that it needed, each as its measure and what it is for. Absent if there are none. */
  readonly waived?: readonly string[];
}

export interface ExploreOptions {
  readonly promise: SurvivalPromise;
  readonly seed: number;
  /** The time budget in ms, also for shrinking and confirming. No run is started that would probably exceed it. */
  readonly forMs: number;
  readonly afterFinding?: 'stop' | 'continue';
  readonly clock: Clock;
  /** Runs the attempts one at a time, as `runMany` does. */
  readonly run: (attempts: Iterable<Attempt>) => AsyncIterable<Outcome<Attempt, AttemptRun>>;
  /** Gets the run of each schedule, and the faults that it has tried. */
  readonly onRun?: (explored: Explored, tried: readonly Tried[]) => void;
  /** Stores the scenario of a new finding. */
  readonly save?: (
    found: { readonly finding: Finding } & Pick<Trial, 'scenario' | 'seed'>,
  ) => Pick<Finding, 'file' | 'replay'>;
  /** For a work shard: whether the schedule with this index is its own. */
  readonly isOwn?: (index: number) => boolean;
  /** The indexes of the schedules that an earlier attempt has run. */
  readonly done?: readonly number[];
  /** Ends the search after the current run. */
  readonly signal?: AbortSignal | undefined;
}

export interface Exploration {
  readonly runs: readonly Explored[];
  readonly coverage: Coverage;
  /** The keys of the moments that the runs have shown, and of those at which a fault was injected. */
  readonly moments: ScheduleGenerator['moments'];
  /** `violation`: it was to stop at one, or every first fault fails. `errors`: runs could not be carried out. */
  readonly endedBy: 'violation' | 'time' | 'errors' | 'interrupted';
  readonly findings: readonly Finding[];
  /** That of the first finding. */
  readonly violation: Violation | undefined;
  readonly tookMs: number;
}

const ERRORS_IN_A_ROW = 3;

/** Runs one schedule after another until the time is over, and turns their violations into findings. */
export async function explore(options: ExploreOptions): Promise<Exploration> {
  const { promise, seed, clock, onRun, isOwn = () => true, done = [] } = options;
  const beganAt = clock.now();
  const generator = new ScheduleGenerator(promise, seed, isOwn);
  const budget = budgetOf(options);
  const runs: Explored[] = [];
  const tried: Tried[] = [];
  const findings: Finding[] = [];
  const end = (endedBy: Exploration['endedBy']): Exploration => ({
    runs,
    endedBy,
    findings,
    violation: findings[0] && { measures: findings[0].measures, because: findings[0].because },
    coverage: coverageOf(promise, tried),
    moments: generator.moments,
    tookMs: clock.now() - beganAt,
  });
  for (let index = 0; ; index += 1) {
    if (!isOwn(index) || done.includes(index)) continue;
    const ended = budget.ended();
    if (ended !== undefined) return end(ended);
    const made = generator.next(index);
    if (made === undefined) return end('violation');
    const scenario = scenarioOfSchedule(promise, made);
    const purpose = `schedule ${index + 1}: ${scenario.title}`;
    const outcome = await budget.run({ made, seed: made.seed, scenario, purpose });
    const explored = exploredOf(outcome, made, runs.length);
    runs.push(explored);
    const own =
      'error' in outcome
        ? []
        : triedIn(
            outcome.report.history,
            made.faults.map(({ move }) => move),
          );
    tried.push(...own);
    onRun?.(explored, own);
    if ('error' in outcome) continue;
    generator.learn(made, outcome.report.history);
    const violation = violationIn(outcome.report);
    if (violation === undefined) continue;
    const trial = { scenario, seed: made.seed, report: outcome.report, folder: explored.folder };
    generator.retire(
      await addFinding(findings, { made, trial, violation }, { ...options, budget }),
    );
    if (options.afterFinding !== 'continue') return end('violation');
  }
}

/** Starts the runs of a search, and knows when it must end. */
interface Budget {
  run(attempt: Attempt): Promise<Outcome<Attempt, AttemptRun>>;
  /** Why no further run may start. Undefined if one may. */
  ended(): Exclude<Exploration['endedBy'], 'violation'> | undefined;
}

function budgetOf({ forMs, clock, run, signal }: ExploreOptions): Budget {
  const endsAt = clock.now() + forMs;
  let longestMs: number | undefined;
  let errors = 0;
  return {
    run: async (attempt) => {
      const beganAt = clock.now();
      const [outcome] = await Array.fromAsync(run([attempt]));
      if (outcome === undefined) throw new RangeError(`${attempt.scenario.name} has no outcome`);
      longestMs = Math.max(longestMs ?? 0, clock.now() - beganAt);
      if ('error' in outcome) errors = ERRORS_IN_A_ROW;
      else errors = wasJudged(outcome.report) ? 0 : errors + 1;
      return outcome;
    },
    ended: () => {
      if (signal?.aborted === true) return 'interrupted';
      if (errors >= ERRORS_IN_A_ROW) return 'errors';
      return longestMs !== undefined && clock.now() + longestMs > endsAt ? 'time' : undefined;
    },
  };
}

/**
 * Adds a violation to the finding with the same cause. One with a new cause is shrunk, confirmed and saved. Returns the
 * faults that are to blame.
 */
async function addFinding(
  findings: Finding[],
  {
    made,
    trial,
    violation,
  }: { readonly made: GeneratedSchedule; readonly trial: Trial; readonly violation: Violation },
  { budget, save }: ExploreOptions & { readonly budget: Budget },
): Promise<readonly GeneratedFault[]> {
  const joins = (cause: Finding['cause']): boolean => {
    const at = findings.findIndex((one) => isSameCause(one.cause, cause));
    const known = findings[at];
    if (known !== undefined)
      findings[at] = { ...known, schedules: [...known.schedules, made.index] };
    return known !== undefined;
  };
  if (joins(causeOf(trial))) {
    const suspect = made.faults[suspectIn(trial.report) ?? -1];
    return episodesOf(made.faults).find((own) => suspect && own.includes(suspect)) ?? [];
  }
  let { seed } = made;
  const runAgain: RunAgain = async (scenario, what) => {
    while (budget.ended() === undefined) {
      seed += 1;
      const outcome = await budget.run({
        scenario,
        seed,
        purpose: `schedule ${made.index + 1} again, ${what}`,
      });
      if (!('error' in outcome) && wasJudged(outcome.report))
        return { scenario, seed, report: outcome.report, folder: shortFolder(outcome) };
    }
    return undefined;
  };
  const smallest = await reduced(trial, violation, runAgain);
  // A fault that fails without its event is to blame as a first fault.
  const faults = smallest.kept.flatMap(({ was, injection }) => {
    const { move, moment } = made.faults[was] ?? {};
    return move === undefined
      ? []
      : { move, injection, ...(injection.event && moment && { moment }) };
  });
  // Faults that could not be shrunk in time are no evidence of another cause.
  const { trigger } =
    findings.find(({ cause }) => cause.symptom === smallest.cause.symptom)?.cause ?? {};
  const isCutShort = trigger !== undefined && budget.ended() !== undefined;
  if (!joins(isCutShort ? { ...smallest.cause, trigger } : smallest.cause)) {
    const name = `finding-${findings.length + 1}`;
    const scenario = {
      ...withSchedule(trial.scenario, smallest.kept),
      name,
      title: titleOf(faults),
    };
    const finding = {
      ...(await confirmed(scenario, smallest, violation, runAgain)),
      schedules: [made.index],
    };
    findings.push({ ...finding, ...save?.({ finding, scenario, seed: smallest.trial.seed }) });
  }
  return episodesOf(faults).length === 1 ? faults : [];
}

/** No setting predicts the downtime of combined faults. A longer one counts as not recovering. */
export const RECOVER_WITHIN_MS = seconds(90);

/**
 * The limit is this much shorter than the recording, so that no recovery is a violation, not
 * unknown.
 */
const SHORT_OF_END_MS = seconds(5);

const IDLE_NODES = {
  measure: 'missed-load',
  reason: 'a search injects faults into idle nodes too',
};

/** A schedule as a scenario. Besides the obligations of every run, it asserts that the cluster recovers. */
export function scenarioOfSchedule(promise: SurvivalPromise, made: GeneratedSchedule): Scenario {
  const {
    machines: _,
    atOnce: __,
    moves: ___,
    without: ____,
    expect,
    waivers = [],
    ...rest
  } = promise;
  const recoverWithinMs = promise.timing?.recoverWithinMs ?? RECOVER_WITHIN_MS;
  // Most random faults are shorter than this, so an RTO would be only a lower bound.
  const comesBack = longestOutage.atMost(recoverWithinMs - SHORT_OF_END_MS);
  return chaos(`explore-${rest.topology.name}-${made.seed}`, {
    ...rest,
    title: titleOf(made.faults),
    schedule: made.faults.map(({ injection }) => injection),
    expect: [...expect, comesBack],
    waivers: [...waivers, IDLE_NODES],
    timing: { ...promise.timing, recoverWithinMs },
  });
}

/** `kill on one machine, then power-cycle at a change to the role primary; pause on one machine`. */
const titleOf = (faults: readonly GeneratedFault[]): string =>
  episodesOf(faults)
    .map((own) =>
      own
        .map(({ move, injection: { event } }) => {
          if (event === undefined) return describeMove(move);
          const { on: _, ...anywhere } = event;
          return `${move.kind} at ${describeNodeEvent(anywhere)}`;
        })
        .join(', then '),
    )
    .join('; ');

const shortFolder = ({ folder }: AttemptRun): string | undefined =>
  folder && relative(process.cwd(), folder);

function exploredOf(
  outcome: Outcome<Attempt, AttemptRun>,
  { index, seed }: GeneratedSchedule,
  runsBefore: number,
): Explored {
  const { name, title } = outcome.job.scenario;
  const base = { index, seed, scenario: name, title };
  if ('error' in outcome) {
    const because = messageOf(failedToBegin(outcome.error, { runsBefore }));
    return { ...base, verdict: 'error', because, replay: '', file: undefined, folder: undefined };
  }
  const { report, file } = outcome;
  const { kind, because, gaps, waivers = [] } = report.verdict;
  const waived = waivers
    .filter(
      ({ key, measure, isNeeded }) =>
        isNeeded && key !== 'operatorStarts' && measure !== IDLE_NODES.measure,
    )
    .map(({ measure, on }) => (on === undefined ? measure : `${measure} on ${on}`));
  const reasons = gaps.filter(rulesOutPass);
  const isMissed =
    kind === 'unknown' && reasons.length > 0 && reasons.every(({ code }) => code === 'no-event');
  return {
    ...base,
    verdict: kind,
    because,
    replay: report.history.header.replay,
    file,
    folder: shortFolder(outcome),
    ...(isMissed && { missedEvent: true }),
    ...(waived.length > 0 && { waived: [...new Set(waived)] }),
  };
}

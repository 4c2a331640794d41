import { sum } from '../../core/lists.ts';
import type { Report } from '../../judge/verdict/report.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { type KeptFault, withSchedule } from '../../model/scenario/scenario.ts';
import { named } from '../../model/scenario/target.ts';
import { planFaults } from '../../run/phases/chaos/plan-faults.ts';
import type { Job, Outcome } from '../../run/run-many.ts';
import { fewestFaults, type Shows } from './fewest-faults.ts';
import { type RepeatResult, type Repeats, repeated } from './repeats.ts';
import { reproduces, type Violation, violationIn } from './violation.ts';

/** One candidate and the result of its runs. */
export interface Step extends RepeatResult {
  /** A description of the change. */
  readonly what: string;
}

export interface ShrinkOptions {
  readonly scenario: Scenario;
  readonly seed: number;
  /** The violation to reproduce. Defaults to that of the first run that fails. */
  readonly violation?: Violation | undefined;
  readonly repeats: Repeats;
  /** Runs the jobs one at a time, as `runMany` does. */
  readonly run: (jobs: Iterable<Job>) => AsyncIterable<Outcome<Job, { readonly report: Report }>>;
  readonly onStep?: (step: Step) => void;
  /** Called with each smaller scenario that still shows the violation. */
  readonly onSmaller?: (scenario: Scenario) => void;
}

export interface Shrunk {
  /** The smallest scenario that shows the violation, or the original if it was not reproduced. */
  readonly scenario: Scenario;
  /** `not-shown`: the violation was not reproduced, so nothing could be shrunk. */
  readonly outcome: 'shrunk' | 'not-shown';
  readonly violation: Violation | undefined;
  readonly steps: readonly Step[];
  /** How many runs it took. */
  readonly runs: number;
}

/**
 * Drops and shortens faults as long as the same assertion fails in k of n runs. The result for each
 * schedule is cached.
 */
export async function shrink(options: ShrinkOptions): Promise<Shrunk> {
  const { seed, repeats, run, onStep = () => {}, onSmaller = () => {} } = options;
  const whole = pinned(options.scenario, seed);
  let { violation } = options;
  let failed: Report | undefined;
  const steps: Step[] = [];
  const known = new Map<string, boolean>();

  async function* reproductions(scenario: Scenario): AsyncGenerator<boolean> {
    for await (const outcome of run(withSeedsFrom(scenario, seed))) {
      if ('error' in outcome) throw outcome.error;
      violation ??= violationIn(outcome.report);
      const hasFailed = violation !== undefined && reproduces(outcome.report, violation);
      if (hasFailed) failed ??= outcome.report;
      yield hasFailed;
    }
  }
  const shows = async (scenario: Scenario, what: string): Promise<boolean> => {
    const key = JSON.stringify(scenario.schedule);
    const before = known.get(key);
    if (before !== undefined) return before;
    const step = { what, ...(await repeated(repeats, reproductions(scenario))) };
    steps.push(step);
    onStep(step);
    known.set(key, step.enough === 'yes');
    if (step.enough === 'yes') onSmaller(scenario);
    return step.enough === 'yes';
  };
  const end = (outcome: Shrunk['outcome'], scenario: Scenario): Shrunk => ({
    scenario,
    outcome,
    violation,
    steps,
    runs: sum(steps, ({ runs }) => runs),
  });

  if (!(await shows(whole, 'with all faults'))) return end('not-shown', options.scenario);
  const showsWith: Shows = (faults, what) => shows(withSchedule(whole, faults), what);
  const shorter = await shortened(await fewestFaults(whole, showsWith, failed), showsWith);
  return end('shrunk', withSchedule(whole, shorter));
}

function* withSeedsFrom(scenario: Scenario, first: number): Generator<Job> {
  for (let seed = first; ; seed += 1) yield { scenario, seed };
}

/**
 * The scenario with its seed's choices made explicit: the times, and the machines that are not
 * selected by role. Otherwise, dropping one fault would change the choices for the others.
 */
export function pinned(scenario: Scenario, seed: number): Scenario {
  const schedule = planFaults(scenario, seed).map(({ injection, jitterMs, whom }) => {
    const { when, target } = injection;
    const names = whom.by === 'seed' ? whom.machines : undefined;
    const selection = names === undefined ? target.selection : named(...names).selection;
    // The jitter after recovery stays random, because a file cannot express a fixed delay there.
    const time =
      'atMs' in when
        ? { when: { atMs: Math.round(when.atMs + jitterMs) }, jitterMs: 0 }
        : { when, jitterMs: injection.jitterMs };
    return { ...injection, ...time, target: { ...target, selection } };
  });
  return { ...scenario, schedule };
}

/** Shortens each fault in turn as far as possible. */
async function shortened(
  injections: readonly KeptFault[],
  shows: Shows,
): Promise<readonly KeptFault[]> {
  let all = injections;
  for (const position of injections.keys()) {
    const lasting = (lastsMs: number) =>
      all.map((one, index) => (index === position ? lastingFor(one, lastsMs) : one));
    const { was, injection } = all[position] ?? {};
    if (injection === undefined || was === undefined) continue;
    const lastsMs = await shortest(injection.fault.lastsMs, (tried) =>
      shows(lasting(tried), `with fault ${was + 1} lasting ${tried / 1_000} s`),
    );
    all = lasting(lastsMs);
  }
  return all;
}

const lastingFor = ({ was, injection }: KeptFault, lastsMs: number): KeptFault => ({
  was,
  injection: { ...injection, fault: { ...injection.fault, lastsMs } },
});

/** The shortest fault that is tried. Verifying a fault takes about this long. */
const LEAST_MS = 500;

/** The search stops when the failing time is within this factor of a time that did not fail. */
const CLOSE = 1.25;

/**
 * Finds the shortest duration that still fails, to within 25 %. It tries the minimum first, which
 * is often enough, and then bisects. `lastsMs` must be known to fail. Durations are rounded to 0.1
 * s.
 */
export async function shortest(
  lastsMs: number,
  shows: (lastsMs: number) => Promise<boolean>,
): Promise<number> {
  if (lastsMs <= LEAST_MS) return lastsMs;
  if (await shows(LEAST_MS)) return LEAST_MS;
  let tooShort = LEAST_MS;
  let enough = lastsMs;
  while (enough / tooShort > CLOSE) {
    const tried = Math.round(Math.sqrt(tooShort * enough) / 100) * 100;
    if (tried <= tooShort || tried >= enough) return enough;
    if (await shows(tried)) enough = tried;
    else tooShort = tried;
  }
  return enough;
}

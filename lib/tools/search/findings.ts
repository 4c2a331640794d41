import type { Report } from '../../judge/verdict/report.ts';
import {
  faultsOf,
  type KeptFault,
  type Scenario,
  withSchedule,
} from '../../model/scenario/scenario.ts';
import { failureOf } from '../../report/facts/failure.ts';
import { logExplanation } from '../../report/logs/explain.ts';
import { likelyCauseOf } from '../../report/run/likely-cause.ts';
import { fewestFaults } from './fewest-faults.ts';
import { injectedIn } from './injected.ts';
import { describeFault } from './moves.ts';
import { patternOf } from './sightings.ts';
import { reproduces, type Violation } from './violation.ts';

/** The violations of a search that have one cause, with the smallest scenario that shows it. */
export interface Finding extends Violation {
  readonly cause: Cause;
  /** The log lines, settings and other facts that most likely explain it. */
  readonly likelyCause: readonly string[];
  /** The faults of its scenario, in words. */
  readonly faults: readonly string[];
  /** In how many of the runs of its scenario it showed. */
  readonly failed: number;
  readonly runs: number;
  /** `rare`: it did not show three times. `unfinished`: the search ended before that was decided. */
  readonly status: 'confirmed' | 'rare' | 'unfinished';
  /** The positions of the schedules of the search that showed it. */
  readonly schedules: readonly number[];
  /** Its scenario file, and the command that runs it. */
  readonly file?: string | undefined;
  readonly replay?: string | undefined;
  /** The folder of a run of its scenario that failed. */
  readonly folder?: string | undefined;
}

/** What distinguishes one cause from another. */
export interface Cause {
  /** The decisive measure, and the systems that it failed for. */
  readonly symptom: string;
  /** The patterns of the lines that most likely explain it, the best first. */
  readonly lines: readonly string[];
  /** For a shrunk scenario: how many machines each fault hit, and when. */
  readonly trigger?: string;
}

/** A finished run of a scenario. */
export interface Trial {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly report: Report;
  readonly folder?: string | undefined;
}

export function causeOf({ report }: Pick<Trial, 'report'>): Cause {
  const machines = new Set(report.history.header.topology.machines);
  const { credible = [] } = logExplanation(report) ?? {};
  const systems = new Set(failureOf(report)?.affected.toSorted());
  return {
    symptom: [report.verdict.decisive?.measure.name ?? 'nodes-down', ...systems].join(' '),
    lines: credible.flatMap(
      ({ whole }) => patternOf(whole.split('\n', 1)[0] ?? '', machines) ?? [],
    ),
  };
}

/** Two failures have one cause if they have the same symptom, and the same explanation or else the same trigger. */
export function isSameCause(one: Cause, other: Cause): boolean {
  if (one.symptom !== other.symptom) return false;
  const [[best], [otherBest]] = [one.lines, other.lines];
  if (best === undefined || otherBest === undefined)
    return one.trigger !== undefined && one.trigger === other.trigger;
  return other.lines.includes(best) || one.lines.includes(otherBest);
}

/** Runs a scenario once more, with a new seed. Undefined if the search must end. */
export type RunAgain = (scenario: Scenario, what: string) => Promise<Trial | undefined>;

/** A violation with only the faults that it needs. */
export interface Reduced {
  readonly kept: readonly KeptFault[];
  /** A run that failed with these faults. */
  readonly trial: Trial;
  /** How many runs with these faults it took until one failed. */
  readonly runs: number;
  readonly cause: Cause;
}

const MOST_TRIES = 2;

/** Drops the faults that a violation does not need. */
export async function reduced(
  first: Trial,
  violation: Violation,
  runAgain: RunAgain,
): Promise<Reduced> {
  let [trial, runs] = [first, 1];
  const tries = new Map<string, number>();
  const shows = async (faults: readonly KeptFault[], what: string): Promise<boolean> => {
    const count = (tries.get(what) ?? 0) + 1;
    if (count > MOST_TRIES) return false;
    tries.set(what, count);
    const title = faults.map(({ injection }) => describeFault(injection)).join('; ');
    const again = await runAgain({ ...withSchedule(first.scenario, faults), title }, what);
    if (again === undefined || !reproduces(again.report, violation)) return false;
    [trial, runs] = [again, count];
    return true;
  };
  const isInjected = injectedIn(first.report.history).length > 0;
  const kept = isInjected
    ? await fewestFaults(first.scenario, shows, first.report)
    : faultsOf(first.scenario).slice(0, 1);
  const hit = injectedIn(trial.report.history);
  const trigger = kept.map(
    ({ injection: { when } }, at) =>
      `${at === 0 ? 'first' : Object.keys(when).join()} ${(hit[at]?.machines.length ?? 0) > 1 ? 'several' : 'one'}`,
  );
  return { kept, trial, runs, cause: { ...causeOf(trial), trigger: trigger.join(', ') } };
}

const CONFIRMING = { failures: 3, mostRuns: 6 };

/** Repeats the scenario of a violation until it has shown three times, in at most six runs. */
export async function confirmed(
  scenario: Scenario,
  { trial, cause, runs: before }: Reduced,
  violation: Violation,
  runAgain: RunAgain,
): Promise<Omit<Finding, 'schedules'>> {
  let [failed, runs] = [1, before];
  let status: Finding['status'] = 'rare';
  while (status === 'rare' && runs < CONFIRMING.mostRuns) {
    const again = await runAgain(scenario, `to confirm it (so far ${failed} of ${runs} runs)`);
    if (again === undefined) status = 'unfinished';
    else {
      runs += 1;
      if (reproduces(again.report, violation)) failed += 1;
      if (failed === CONFIRMING.failures) status = 'confirmed';
    }
  }
  const { report, folder } = trial;
  return {
    measures: violation.measures,
    because: report.verdict.because,
    cause,
    likelyCause: likelyCauseOf(report)
      .filter(({ label, rank }) => rank <= 2 && label !== 'state' && label !== 'none')
      .map(({ label, text }) => `${label}: ${text}`),
    faults: scenario.schedule.map(describeFault),
    failed,
    runs,
    status,
    folder,
  };
}

/** One finding for each cause, with the schedules of all. Of several, the one that has failed most often is kept. */
export function grouped(all: readonly Finding[]): readonly Finding[] {
  const groups: Finding[] = [];
  for (const finding of all) {
    const at = groups.findIndex(({ cause }) => isSameCause(cause, finding.cause));
    const known = groups[at];
    if (known === undefined) groups.push(finding);
    else {
      const schedules = [...known.schedules, ...finding.schedules];
      groups[at] = { ...(finding.failed > known.failed ? finding : known), schedules };
    }
  }
  return groups;
}

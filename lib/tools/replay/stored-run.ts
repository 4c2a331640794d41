import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { split } from 'shlex';
import type { Configs } from '../../clusters/config-files/with-config.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { History } from '../../history/events.ts';
import { measures } from '../../judge/measures/index.ts';
import { type Report, reportOf } from '../../judge/verdict/report.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { readHistoryFile } from '../../run/recording/history-file.ts';
import { namedScenarios } from '../../run/selection/from-arguments.ts';
import { savedScenarioPath } from '../../run/selection/save.ts';
import { readStoredScenario } from '../../scenario/files/read-scenario.ts';

/** A finished run, with everything that is needed to repeat it. */
export interface StoredRun {
  readonly folder: string;
  /** Evaluated with the current measures. */
  readonly report: Report;
  /** The scenario before the profile and the configuration are applied. */
  readonly scenario: Scenario;
  /** The scenario's source: the run's own folder, a file, or the current suites. */
  readonly from: 'kept' | 'file' | 'suites';
  readonly seed: number;
  readonly asked: RunArguments;
}

/** The start of the command that repeats a run. A manual session has a different one. */
const RUN_COMMAND = 'blackstart run ';

/**
 * Reads a run's folder.
 *
 * @throws UsageError if its history can't be read, or its scenario can no longer be found
 */
export async function readStoredRun(folder: string): Promise<StoredRun> {
  const history = await readHistoryFile(join(folder, 'history.jsonl'));
  const { replay } = history.header;
  if (!replay.startsWith(RUN_COMMAND)) {
    throw new UsageError(
      `${basename(resolve(folder))}: expected a run of a scenario, found a manual session`,
      {
        hint: `Save it as a scenario first: ${replay}`,
      },
    );
  }
  const asked = parseReplay(replay);
  const { scenario, from } = await scenarioOf(folder, history, asked);
  const report = reportOf(history, measures);
  return { folder, report, scenario, from, seed: history.header.seed, asked };
}

async function scenarioOf(
  folder: string,
  { header }: History,
  { scenario: name, suites }: RunArguments,
): Promise<Pick<StoredRun, 'scenario' | 'from'>> {
  const kept = savedScenarioPath(folder);
  if (existsSync(kept)) return { scenario: readStoredScenario(kept), from: 'kept' };
  const isFile = name !== header.scenario;
  try {
    const [scenario] = await namedScenarios([name], suites);
    if (scenario !== undefined) return { scenario, from: isFile ? 'file' : 'suites' };
  } catch (cause) {
    if (!(cause instanceof UsageError)) throw cause;
    throw missingScenarioError(folder, name, cause);
  }
  throw missingScenarioError(folder, name);
}

const missingScenarioError = (folder: string, name: string, cause?: unknown): UsageError =>
  new UsageError(
    `${basename(resolve(folder))}: expected its scenario in scenario.yaml or as ${name}, found neither`,
    {
      hint: 'Runs of this release store their scenario. For an older run, the scenario must still be in the suites or in its file.',
      cause,
    },
  );

/** The arguments of a run, as given in the command that repeats it. */
export interface RunArguments {
  /** A name, or a file. */
  readonly scenario: string;
  readonly suites?: string;
  readonly profile?: string;
  readonly continues?: true;
  readonly config: Configs;
}

/** Reads the line that `headerOf` writes: `blackstart run galera-kill --seed 7 --profile kolla`. */
export function parseReplay(line: string): RunArguments {
  const [, , scenario = '', ...rest] = split(line);
  const valuesOf = (flag: string): readonly string[] =>
    rest.filter((_, index) => rest[index - 1] === flag);
  const [suites] = valuesOf('--suites');
  const [profile] = valuesOf('--profile');
  const configs = valuesOf('--config').map((one) => one.split(/=(.*)/s).slice(0, 2));
  return {
    scenario,
    ...(suites === undefined ? {} : { suites }),
    ...(profile === undefined ? {} : { profile }),
    ...(rest.includes('--continue') && { continues: true }),
    config: Object.fromEntries(configs),
  };
}

import { join, resolve } from 'node:path';
import { unlessInterrupted } from '../core/async/signals.ts';
import { makeFolder } from '../core/errors/write-errors.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { recordInChild } from './own-process.ts';
import { type RunResult, reportRun } from './report-run.ts';
import { type GroupOptions, type Job, recordGroup } from './run-group.ts';
import { newRunId } from './run-id.ts';
import { type RunOptions, runScenario } from './run-scenario.ts';
import { saveScenario } from './selection/save.ts';
import { type Outcome, runSideBySide } from './side-by-side.ts';
import { STEP_SUMMARY } from './store/announce.ts';

export type { Job, Outcome };

/** The options of each run, and how the runs are started. */
export interface RunManyOptions<J extends Job> extends Omit<RunOptions, 'seed'> {
  /** After an abort, the running jobs clean up, and each further job has the abort's reason as its error. */
  readonly signal: AbortSignal;
  /** Saves the scenario of each job as a file first, so that the replay command of its run can name that file. */
  readonly saveAs?: (
    job: J,
  ) => { readonly path: string; readonly remarks?: readonly string[] } | undefined;
  readonly onStart?: (job: J) => void;
  /** Opens a display for each run in this process. It is closed before the run's outcome is yielded. */
  readonly show?: (job: J) => RunDisplay;
  /** Runs this many jobs at once, each in a child process. Outcomes then come in the order in which the runs end. */
  readonly children?: number;
  /** Runs similar jobs at once, as far as this host has room. Outcomes keep the order of the jobs. */
  readonly sideBySide?: GroupOptions | undefined;
}

type RunDisplay = AsyncDisposable & Pick<RunOptions, 'progress' | 'note' | 'confirm' | 'watch'>;

/**
 * Runs jobs, each on a new cluster, and yields the outcome of each. By default they run one at a time in this process,
 * and a job is taken only when the caller asks for the next outcome. So the jobs may be endless, or depend on earlier
 * outcomes, and leaving the loop ends the series.
 */
export async function* runMany<J extends Job>(
  jobs: Iterable<J>,
  options: RunManyOptions<J>,
): AsyncGenerator<Outcome<J>> {
  const { children: atOnce = 1, sideBySide, signal } = options;
  if (sideBySide !== undefined) {
    return yield* runSideBySide([...jobs], {
      signal,
      alone: (job, seed = job.seed) => runJob({ ...job, seed }, options),
      group: (some) => recordGroup(some, { ...options, ...sideBySide }),
    });
  }
  const running = new Map<J, Promise<Outcome<J>>>();
  const nextOutcome = async (): Promise<Outcome<J>> => {
    const outcome = await Promise.race(running.values());
    running.delete(outcome.job);
    return outcome;
  };
  try {
    for (const job of jobs) {
      const outcome = runJob(job, options).then(
        (result) => ({ job, ...result }),
        async (error: unknown) => ({ job, error: await unlessInterrupted(error, signal) }),
      );
      running.set(job, outcome);
      if (running.size >= atOnce) yield await nextOutcome();
    }
    while (running.size > 0) yield await nextOutcome();
  } finally {
    // A caller that leaves early must not exit while a cluster is still running.
    await Promise.all(running.values());
  }
}

async function runJob<J extends Job>(
  job: J,
  { saveAs, onStart, show, children, ...options }: RunManyOptions<J>,
): Promise<RunResult & { readonly file: string | undefined }> {
  options.signal.throwIfAborted();
  onStart?.(job);
  const { path, remarks } = saveAs?.(job) ?? {};
  const file = path !== undefined && saveScenario(path, job.scenario, remarks) ? path : undefined;
  const scenario: Scenario = file === undefined ? job.scenario : { ...job.scenario, file };
  const own = { ...options, seed: job.seed };
  if (children !== undefined)
    return { file, ...(await reportRun(await recordInChild(scenario, own), own)) };
  await using display = show?.(job);
  return { file, ...(await runScenario(scenario, { ...own, ...display })) };
}

/** Creates the folder of a command that makes one report of several runs, such as `reports/sweep-<id>`. */
export function makeSeriesFolder(command: string, reports: string): string {
  const folder = resolve(reports, `${command}-${newRunId(new Date())}`);
  makeFolder(folder);
  return folder;
}

/** The options that put runs into the folder of a series. Such runs do not write to the step summary of a CI job. */
export function inSeries(folder: string): Required<Pick<RunOptions, 'reports' | 'env'>> {
  const { [STEP_SUMMARY]: _, ...env } = process.env;
  return { reports: join(folder, 'runs'), env };
}

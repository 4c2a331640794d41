import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../core/errors/errors.ts';
import { storingResult, writing } from '../core/errors/write-errors.ts';
import { type RunResult, reportRun } from './report-run.ts';
import { type Attempt, type Job, mayJoin } from './run-group.ts';
import { reportFiles, writeReportFiles } from './store/write.ts';

/**
 * How a job ended. A run that started always has a result, even with the verdict `error`. The field `error` is for a
 * job that has no report, such as one that could not start.
 */
export type Outcome<J, Result = JobResult> = { readonly job: J } & (
  | Result
  | { readonly error: unknown }
);

export interface JobResult extends RunResult {
  /** The scenario file that was saved for the job. */
  readonly file?: string | undefined;
  /** How sharing the host has affected the run. */
  readonly note?: string | undefined;
}

interface Runners<J> {
  /** Runs a job while no other is running, and writes its reports. */
  alone(job: J, seed?: number): Promise<RunResult>;
  group(jobs: readonly J[]): Promise<ReadonlyMap<J, Attempt>>;
  readonly signal: AbortSignal;
}

/**
 * Runs jobs side by side if they may share the host, and yields their outcomes in the given order. After an error or an
 * interruption it starts nothing more. It still yields the runs that have ended, because one may have failed, and then
 * the first error.
 */
export async function* runSideBySide<J extends Job>(
  jobs: readonly J[],
  { alone, group, signal }: Runners<J>,
): AsyncGenerator<Outcome<J>> {
  const attempts = new Map<J, Attempt>();
  let stop: Outcome<J> | undefined;
  for (const [index, job] of jobs.entries()) {
    const unlessStopped = async <T>(act: () => Promise<T>): Promise<T | undefined> => {
      if (stop !== undefined) return undefined;
      try {
        signal.throwIfAborted();
        return await act();
      } catch (error) {
        stop = { job, error };
        return undefined;
      }
    };
    const others = jobs
      .slice(index + 1)
      .filter((other) => !attempts.has(other) && mayJoin(job.scenario, other.scenario));
    if (!attempts.has(job) && others.length > 0) {
      for (const [one, attempt] of (await unlessStopped(() => group([job, ...others]))) ?? [])
        attempts.set(one, attempt);
    }
    const attempt = attempts.get(job);
    const seed = attempt && 'report' in attempt ? attempt.report.history.header.seed : undefined;
    const result =
      attempt === undefined || mustRepeat(attempt)
        ? await unlessStopped(() => alone(job, seed))
        : undefined;
    if (result !== undefined) yield { job, ...result, note: attempt && setAside(attempt, result) };
    else if (attempt === undefined) continue;
    else if ('error' in attempt) stop ??= { job, error: attempt.error };
    else yield { job, ...(await reportRun(attempt)), note: noteOn(attempt) };
  }
  if (stop !== undefined) yield stop;
}

/**
 * Whether a run must be repeated alone. A shared run without a verdict is, because the other clusters may be the cause
 * even if it recorded no slow host. A run that violated a limit never is: its verdict already allows for a slow host,
 * and a second run might not show the violation.
 */
function mustRepeat(attempt: Attempt): boolean {
  if (!attempt.isShared || 'error' in attempt) return attempt.isShared;
  const { kind, judgements, damage } = attempt.report.verdict;
  // An error may have kept the damage from being judged.
  const isOpen = kind === 'unknown' || (kind === 'error' && damage === undefined);
  return isOpen && judgements.every((one) => one.verdict !== 'fail');
}

/** Moves a run into the folder of its repetition, where a user can find it, but trends and JUnit readers ignore it. */
function setAside(attempt: Attempt, { folder }: RunResult): string {
  const intro = 'this run was repeated alone. Beside other scenarios';
  if ('error' in attempt) return `${intro}, it had no result: ${messageOf(attempt.error)}`;
  const kept = join(folder, 'side-by-side');
  const error = storingResult(() => writing(kept, () => renameSync(attempt.folder, kept)));
  const isStored =
    error === undefined &&
    !attempt.unwritten?.rest &&
    writeReportFiles(attempt.report, kept) === undefined;
  const { kind, because, damage = [] } = attempt.report.verdict;
  const see = isStored ? `. See ${reportFiles(kept).html}` : '';
  return `${intro}, it was ${kind}: ${[because, ...damage].join('; ')}${see}`;
}

function noteOn({
  isShared,
  report,
  slowHost,
}: Extract<Attempt, { report: unknown }>): string | undefined {
  if (!isShared || (slowHost === undefined && report.verdict.kind === 'pass')) return undefined;
  const effect = slowHost === undefined ? '' : `, and ${slowHost}`;
  return `it ran beside other scenarios${effect}. To run it alone: ${report.history.header.replay}`;
}

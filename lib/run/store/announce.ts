import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import type { Progress } from '../../core/async/progress.ts';
import { messageOf } from '../../core/errors/errors.ts';
import type { Environment } from '../../platforms/docker/api/endpoint.ts';
import type { ReportFiles } from './write.ts';

/**
 * The environment variable for a file to which each run appends its folder, once its reports are
 * written.
 */
export const RUN_LIST = 'BLACKSTART_RUN_LIST';

/** The environment variable for the Markdown file that GitHub shows on the page of a job. */
export const STEP_SUMMARY = 'GITHUB_STEP_SUMMARY';

export interface AnnounceOptions {
  readonly env: Environment;
  readonly progress: Progress;
}

export interface Announced {
  readonly folder: string;
  readonly files: Pick<ReportFiles, 'summary'>;
}

/**
 * Announces a run's reports in the files that the environment names. A write error does not fail
 * the run. It is reported as a progress line.
 */
export function announceRun(
  { folder, files }: Announced,
  { env, progress }: AnnounceOptions,
): void {
  if (!existsSync(files.summary)) return;
  for (const [name, textOf] of [
    [STEP_SUMMARY, () => `${readFileSync(files.summary, 'utf8')}\n`],
    [RUN_LIST, () => `${folder}\n`],
  ] as const) {
    const path = env[name];
    if (path === undefined || path === '') continue;
    try {
      appendFileSync(path, textOf());
    } catch (error) {
      progress(`${name}: expected a file that can be written, ${messageOf(error)}`);
    }
  }
}

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Progress } from '../core/async/progress.ts';
import { type HarnessError, receivedError } from '../core/errors/errors.ts';
import { postponeWriteError, storingResult } from '../core/errors/write-errors.ts';
import type { Report } from '../judge/verdict/report.ts';
import type { Environment } from '../platforms/docker/api/endpoint.ts';
import { formatMiB } from './preflight/run-size.ts';
import type { RecordedRun } from './record-run.ts';
import { announceRun } from './store/announce.ts';
import { judgeFile } from './store/judge-file.ts';
import { withLastPass } from './store/last-pass.ts';
import { pointLatestTo, type ReportFiles, reportFiles, writeReportFiles } from './store/write.ts';
import { addToTrend } from './store/write-trend.ts';

export interface RunResult {
  readonly report: Report;
  readonly folder: string;
  readonly files: ReportFiles;
  /** Set if the folder was full or read-only. Some of `files` are then missing. */
  readonly writeError?: HarnessError | undefined;
}

export interface ReportOptions {
  readonly env?: Environment;
  readonly progress?: Progress;
}

/** A larger history takes more than a few seconds. */
const QUICKLY_JUDGED_MIB = 50;

/** Judges a recorded run, writes its reports, and announces them. A write that fails does not hide the verdict. */
export async function reportRun(
  recorded: RecordedRun,
  { env = process.env, progress = () => undefined }: ReportOptions = {},
): Promise<RunResult> {
  const { folder, unwritten } = recorded;
  const mib =
    (statSync(join(folder, 'history.jsonl'), { throwIfNoEntry: false })?.size ?? 0) / 2 ** 20;
  if (mib > QUICKLY_JUDGED_MIB) progress(`judging a history of ${formatMiB(Math.round(mib))}`);
  const report = await withLastPass(await judgeRecorded(recorded), folder);
  const files = reportFiles(folder);
  const errors = [
    postponeWriteError(unwritten && receivedError(unwritten.error)),
    // Stored reports must not say more than the stored history shows.
    unwritten?.rest ? undefined : writeReportFiles(report, folder),
    storingResult(() => pointLatestTo(folder)),
  ];
  if (Object.values(files).every((path) => existsSync(path))) {
    announceRun({ folder, files }, { env, progress });
    addToTrend(folder, progress);
  }
  return { report, folder, files, writeError: errors.find((error) => error !== undefined) };
}

/** Judges a run, including the events that its file could not take. */
export const judgeRecorded = ({ folder, unwritten }: RecordedRun): Promise<Report> =>
  judgeFile(join(folder, 'history.jsonl'), unwritten?.rest);

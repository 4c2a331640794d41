import { readdirSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { interruptibly } from '../../core/async/signals.ts';
import { messageOf, UsageError } from '../../core/errors/errors.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { pageWithoutHistory } from '../../report/html/index.ts';
import { judgeFile } from './judge-file.ts';
import { withLastPass } from './last-pass.ts';
import { writeResultFile } from './report-file.ts';
import { reportFiles, reportTexts, writeReportFiles } from './write.ts';

/**
 * The result of regenerating a run's reports. `report` is undefined if the folder has no readable
 * history.
 */
export interface RegeneratedReports {
  readonly html: string;
  readonly report: Report | undefined;
  /** Why there is no report. */
  readonly because: string | undefined;
}

/**
 * Regenerates the reports in a run's folder with the current measures.
 *
 * A folder without a history gets an HTML page that says so. It gets no machine-readable files,
 * because the existing ones may be from another run.
 *
 * @throws UsageError if the folder does not exist
 */
export async function regenerateReports(folder: string): Promise<RegeneratedReports> {
  const files = filesOf(folder);
  const { html } = reportFiles(folder);
  try {
    const report = await withLastPass(await judgeFile(join(folder, 'history.jsonl')), folder);
    writeReportFiles(report, folder, await interruptibly(() => reportTexts(report)));
    return { html, report, because: undefined };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const because = messageOf(error);
    const run = basename(resolve(folder));
    writeResultFile(html, pageWithoutHistory({ run, because, files }));
    return { html, report: undefined, because };
  }
}

function filesOf(folder: string): readonly { readonly name: string; readonly bytes: number }[] {
  try {
    return readdirSync(folder)
      .toSorted()
      .map((name) => ({ name, bytes: statSync(join(folder, name)).size }));
  } catch (cause) {
    throw new UsageError(`${folder}: expected the folder of a run, found none`, {
      hint: 'Use a folder that `blackstart run` created in reports/. `ls reports` shows them.',
      cause,
    });
  }
}

import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import { Command } from 'commander';
import { exitCodes } from '../../../judge/verdict/verdict.ts';
import { toConsole } from '../../../report/document/console.ts';
import { toHtml } from '../../../report/document/html.ts';
import { toMarkdown } from '../../../report/document/markdown.ts';
import { announceRun, STEP_SUMMARY } from '../../../run/store/announce.ts';
import { type Merged, mergeShards } from '../../../tools/shards/merge/merge.ts';
import { mergeDocument, mergeJson } from '../../../tools/shards/merge/report.ts';

export interface MergeFlags {
  readonly reports: string;
  readonly json?: true;
  readonly format?: string;
}

/** `blackstart merge`: makes one verdict of the shards of a job. */
export function mergeCommand(exit: (code: number) => void): Command {
  return new Command('merge')
    .argument('<folder...>', 'the folders of the shards, or folders that contain them')
    .option(
      '--reports <folder>',
      'write the page into this folder, and add the runs to its store',
      'reports',
    )
    .option('--json', 'print the result as JSON')
    .addHelpText('after', EXAMPLES)
    .action((folders: readonly string[], flags: MergeFlags) =>
      exit(printMerged(mergeShards(folders, flags.reports), flags)),
    );
}

const EXAMPLES = `
Examples:
  blackstart run power-cut.yaml --trials 1000 --shard 3/40 --reports shards
                                on each of 40 hosts, with its own index
  blackstart merge shards       after copying those folders to one host

Exit codes: 0 pass, 1 fail, 2 unknown, 3 error, 64 wrong usage or shards of different jobs.
A missing, doubled or unfinished shard rules out a pass.`;

/** Returns the exit code. */
export function printMerged(
  { report, folder, files }: Merged,
  { json, format = json ? 'json' : 'console' }: MergeFlags,
): number {
  announceRun(
    { folder, files },
    { env: { [STEP_SUMMARY]: process.env[STEP_SUMMARY] }, progress: console.error },
  );
  const page = existsSync(files.html) ? relative(process.cwd(), files.html) : undefined;
  const formats: Readonly<Record<string, () => string>> = {
    json: () => JSON.stringify(mergeJson(report), null, 2),
    markdown: () => toMarkdown(mergeDocument(report)).trimEnd(),
    html: () => toHtml(mergeDocument(report)).trimEnd(),
  };
  console.log(formats[format]?.() ?? toConsole(mergeDocument(report, page).content));
  return exitCodes[report.verdict];
}

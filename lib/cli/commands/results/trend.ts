import { existsSync, statSync } from 'node:fs';
import { Command, InvalidArgumentError } from 'commander';
import { UsageError } from '../../../core/errors/errors.ts';
import { writeErrorOf } from '../../../core/errors/write-errors.ts';
import { sum } from '../../../core/lists.ts';
import { shortList } from '../../../core/text/wording.ts';
import { exitCodes } from '../../../judge/verdict/verdict.ts';
import { symbols } from '../../../report/text/format.ts';
import { checkTrend, type TrendCheck } from '../../../report/trend/check.ts';
import { trendReport } from '../../../report/trend/console.ts';
import { trendJson } from '../../../report/trend/json.ts';
import { type Keep, type Pruning, pruneRuns } from '../../../run/store/prune-runs.ts';
import { writeResultFile } from '../../../run/store/report-file.ts';
import { readStore, rebuildStore, type Store, storePath } from '../../../run/store/run-store.ts';
import { readIndex } from '../../../run/store/store-index.ts';
import { writeTrend } from '../../../run/store/write-trend.ts';
import { printPage } from '../../terminal/print-page.ts';

interface TrendFlags {
  readonly reports: string;
  readonly check?: true;
  readonly rebuild?: true;
  readonly keep?: Keep;
  readonly dryRun?: true;
  readonly json?: true;
}

/** `blackstart trend`: summarises all stored runs, as a page and on the console. */
export function trendCommand(exit: (code: number) => void): Command {
  return new Command('trend')
    .option('--reports <folder>', 'the folder that contains the runs', 'reports')
    .option('--check', 'exit with 1 if the latest nightly run is worse than the earlier ones')
    .option('--rebuild', 'rebuild the result store (runs.jsonl) from the run folders')
    .option(
      '--keep <number or age>',
      'keep only this many run folders (500) or those up to this age (12h, 30d, 8w)',
      parseKeep,
    )
    .option('--dry-run', 'with --keep: only list what would be removed')
    .option('--json', 'print the summary as JSON')
    .addHelpText('after', EXAMPLES)
    .action((flags: TrendFlags) => {
      const { reports, json } = flags;
      assertValidFlags(flags);
      const mode = flags.dryRun === true ? 'find' : 'remove';
      const { store, pruning } = readAndPrune(flags, mode);
      const { trend, html } = writeTrend(reports, store, writeResultFile);
      const check = flags.check === true ? checkTrend(trend) : undefined;
      exit(exitCodes[check?.verdict ?? 'pass']);
      if (json === true) {
        const { damage, added } = store;
        console.log(
          JSON.stringify(
            { ...trendJson(trend), page: html, damage, added, pruning, check },
            null,
            2,
          ),
        );
        return;
      }
      for (const damage of store.damage) console.log(`not read: ${damage}`);
      if (pruning !== undefined) printPruning(pruning, mode);
      console.log(trendReport(trend));
      printPage('page', html);
      if (store.damage.length > 0) console.log('  next: blackstart trend --rebuild');
      if (check !== undefined) printCheck(check);
    });
}

const EXAMPLES = `
Examples:
  blackstart trend                          write reports/index.html and print a summary
  blackstart trend --check                  exit with 1 for a new failure, a higher failure rate or a slower recovery
  blackstart trend --json                   print the summary as JSON
  blackstart trend --keep 30d --dry-run     list the run folders that are older than 30 days
  blackstart trend --keep 500               remove all run folders but the newest 500
  blackstart trend --rebuild                rebuild reports/runs.jsonl from the run folders

The results of removed runs stay in runs.jsonl and on the page.`;

function assertValidFlags({ reports, keep, dryRun }: TrendFlags): void {
  if (dryRun === true && keep === undefined) {
    throw new UsageError('--dry-run: expected --keep as well, found none', {
      hint: 'For example blackstart trend --keep 30d --dry-run.',
    });
  }
  if (existsSync(reports) && statSync(reports).isDirectory()) return;
  throw new UsageError(
    `--reports: expected a folder that contains runs, found none at ${reports}`,
    {
      hint: 'Run a scenario first (blackstart run galera-kill), or name another folder.',
    },
  );
}

/** On a full disk, the store cannot take the runs that it lacks. Removing those that it has may make room for them. */
function readAndPrune(
  flags: TrendFlags,
  mode: 'remove' | 'find',
): { readonly store: Store; readonly pruning: Pruning | undefined } {
  const { reports, keep } = flags;
  if (keep === undefined) return { store: storeOf(flags), pruning: undefined };
  let store: Store | undefined;
  const error = writeErrorOf(() => {
    store = storeOf(flags);
  });
  const only = error && new Set(readIndex(storePath(reports)).entries.map(({ folder }) => folder));
  const pruning = pruneRuns(reports, { keep, mode, only });
  if (store !== undefined) return { store, pruning };
  const whole = storeOf(flags);
  const rest = pruneRuns(reports, { keep, mode });
  const removed = mode === 'find' ? rest.removed : [...pruning.removed, ...rest.removed];
  return { store: whole, pruning: { ...rest, removed } };
}

function storeOf({ reports, rebuild }: TrendFlags): Store {
  const store = rebuild === true ? rebuildStore(reports) : readStore(reports);
  if (store.runs.length > 0) return store;
  const why = store.damage.length > 0 ? `: ${store.damage.join('; ')}` : '';
  throw new UsageError(`--reports: expected a folder with runs, found none in ${reports}${why}`, {
    hint: 'Run a scenario first (blackstart run galera-kill), or name another folder.',
  });
}

function printCheck({ verdict, worse, unknown, failing }: TrendCheck): void {
  for (const text of worse) console.log(`${symbols.fail} worse: ${text}`);
  for (const text of unknown) console.log(`${symbols.unknown} unknown: ${text}`);
  if (verdict !== 'pass') return;
  const noWorse = 'nothing became worse in the latest nightly run than in earlier ones';
  // This is the last line of a nightly job, which must not look like a pass after a failure.
  if (failing.length === 0) console.log(`${symbols.pass} ${noWorse}`);
  else console.log(`${noWorse}; failing: ${shortList(failing)}`);
}

function printPruning({ removed, left }: Pruning, mode: 'remove' | 'find'): void {
  const verb = mode === 'remove' ? 'removed' : 'would remove';
  for (const { folder, bytes } of removed) console.log(`${verb} ${folder} (${megabytes(bytes)})`);
  for (const { folder, why } of left) console.log(`kept ${folder}: ${why}`);
  const all = sum(removed, ({ bytes }) => bytes);
  console.log(`${verb} ${removed.length} run folders, ${megabytes(all)}`);
}

const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`;

const unitsMs: Readonly<Record<string, number>> = {
  h: 3_600_000,
  d: 24 * 3_600_000,
  w: 7 * 24 * 3_600_000,
};

/** Parses which run folders to keep: a count of the newest (`500`), or an age (`30d`). */
function parseKeep(text: string): Keep {
  const [, digits = '', unit = ''] = /^(\d+)([hdw]?)$/.exec(text) ?? [];
  const value = Number(digits);
  const isSound = digits !== '' && value >= 1 && Number.isSafeInteger(value * (unitsMs[unit] ?? 1));
  if (!isSound) {
    throw new InvalidArgumentError(
      'Expected a number of runs (500) or an age (12h, 30d, 8w), at least 1.',
    );
  }
  return unit === '' ? { newest: value } : { withinMs: value * (unitsMs[unit] ?? 1) };
}

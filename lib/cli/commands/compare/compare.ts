import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { Command } from 'commander';
import { type Comparison, narrowed, readComparison } from '../../../compare/comparison.ts';
import { comparisonHtml } from '../../../compare/report/html.ts';
import { comparisonConsole, comparisonMarkdown } from '../../../compare/report/text.ts';
import { type ComparisonResults, verdictOf } from '../../../compare/results.ts';
import { runComparison } from '../../../compare/run.ts';
import { exitCodes } from '../../../core/verdict/verdict.ts';
import { setUpFor } from '../../../runner/preflight/set-up-docker.ts';
import { makeFolder } from '../../../runner/record-run.ts';
import { newRunId } from '../../../runner/run-id.ts';
import { onInterruption } from '../../interruption.ts';
import { atLeastOne } from '../../options/numbers.ts';
import { showActivity } from '../../terminal/activity.ts';

interface CompareFlags {
  readonly only: readonly string[];
  readonly parallel?: number;
  readonly reports: string;
  readonly dryRun?: true;
  readonly json?: true;
}

/** `blackstart compare`: runs the same faults and load on several topologies. */
export function compareCommand(exit: (code: number) => void): Command {
  return new Command('compare')
    .argument('<what...>', '`databases`, a comparison file, or several scenario files')
    .option(
      '--only <names>',
      'only these topologies or faults, separated by commas',
      (names: string, before: readonly string[]) => [...before, ...names.split(',')],
      [],
    )
    .option(
      '--parallel <number>',
      'number of clusters at once (default: 2, or 1 with one CPU)',
      atLeastOne,
    )
    .option('--reports <folder>', 'write the reports into this folder', 'reports')
    .option('--dry-run', 'start nothing; check the files and print the runs')
    .option('--json', 'print the results as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (references: readonly string[], flags: CompareFlags) => {
      const comparison = narrowed(readComparison(references), flags.only);
      if (flags.dryRun) return console.log(planOf(comparison, flags));
      const folder = resolve(flags.reports, `compare-${newRunId(new Date())}`);
      const results = await run(comparison, folder, flags);
      const verdict = verdictOf(results);
      const json = JSON.stringify({ verdict, ...results }, null, 2);
      const page = join(folder, 'compare.html');
      writeFileSync(join(folder, 'compare.json'), `${json}\n`);
      writeFileSync(join(folder, 'compare.md'), comparisonMarkdown(results));
      writeFileSync(page, comparisonHtml(results));
      console.log(
        flags.json
          ? json
          : `${comparisonConsole(results)}\n  page: ${relative(process.cwd(), page)}`,
      );
      exit(exitCodes[verdict]);
    });
}

const EXAMPLES = `
Examples:
  blackstart compare databases                       Galera, replication, Group Replication and Pacemaker
  blackstart compare databases --only galera,kill    one cell of that table
  blackstart compare ours.yaml                       your own topologies and faults
  blackstart compare a/blackstart.yaml b/blackstart.yaml
                                                     two Compose projects`;

function planOf({ title, candidates }: Comparison, { json }: CompareFlags): string {
  const topologies = candidates.map(({ name }) => name);
  const faults = candidates[0]?.faults.map(({ name }) => name) ?? [];
  const runs = topologies.length * (faults.length + 1);
  if (json) return JSON.stringify({ title, topologies, faults, runs }, null, 2);
  return `${title}\n  topologies: ${topologies.join(', ')}\n  faults: ${faults.join(', ')}\n  ${runs} runs, with one run of each topology without a fault`;
}

async function run(
  comparison: Comparison,
  folder: string,
  { parallel = Math.min(2, availableParallelism()) }: CompareFlags,
): Promise<ComparisonResults> {
  using interruption = onInterruption((words) => console.error(`\n${words}`));
  using activity = showActivity();
  const { progress, confirm } = activity;
  const { signal } = interruption;
  // A build beside a running cluster would distort its times.
  const topologies = comparison.candidates.map(({ baseline }) => baseline.topology);
  await setUpFor(topologies, { env: process.env, progress, confirm, signal });
  makeFolder(folder);
  return await runComparison(comparison, { folder, parallel, progress, signal });
}

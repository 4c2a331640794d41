import { availableParallelism } from 'node:os';
import { Command } from 'commander';
import { exitCodes } from '../../../judge/verdict/verdict.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { setUpFor } from '../../../run/preflight/set-up-docker.ts';
import { makeSeriesFolder } from '../../../run/run-many.ts';
import {
  type Comparison,
  narrowed,
  readComparison,
  scenariosOf,
} from '../../../tools/compare/comparison.ts';
import { comparisonConsole } from '../../../tools/compare/report/document.ts';
import { writeComparison } from '../../../tools/compare/report/write.ts';
import { verdictOf } from '../../../tools/compare/results.ts';
import { type CompareOptions, runComparison } from '../../../tools/compare/run.ts';
import {
  runShardComparison,
  type ShardComparison,
  scenariosOfShard,
} from '../../../tools/shards/commands/compare.ts';
import { jobOf, scenarioParts } from '../../../tools/shards/job.ts';
import { openShard } from '../../../tools/shards/open-shard.ts';
import { atLeastOne } from '../../options/numbers.ts';
import { runOn, type ShardFlags, withShardOptions } from '../../options/shards.ts';
import { showInterruptible } from '../../terminal/activity.ts';
import { printPage } from '../../terminal/print-page.ts';

interface CompareFlags extends ShardFlags {
  readonly only?: readonly string[];
  readonly parallel?: number;
  readonly reports: string;
  readonly dryRun?: true;
  readonly json?: true;
}

/** `blackstart compare`: runs the same faults and load on several topologies. */
export function compareCommand(exit: (code: number) => void): Command {
  const command = new Command('compare')
    .argument('<what...>', '`databases`, a comparison file, or several scenario files')
    .option(
      '--only <names>',
      'only these topologies or faults, separated by commas',
      (names: string, before: readonly string[] = []) => [...before, ...names.split(',')],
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
    .action(async (references: readonly string[], flags: CompareFlags, own: Command) => {
      const comparison = narrowed(readComparison(references), flags.only ?? []);
      const scenarios = scenariosOf(comparison);
      if (flags.on !== undefined)
        return exit(await runOn(own, scenarios.length - comparison.candidates.length + 1));
      if (flags.dryRun) return console.log(planOf(comparison, flags));
      const { shard, reports } = flags;
      if (shard !== undefined) {
        using open = openShard<ShardComparison>({
          command: 'compare',
          shard,
          reports,
          job: jobOf(await scenarioParts(scenarios)),
        });
        const names = scenariosOfShard(comparison, shard);
        const share = scenarios.filter(({ name }) => names.includes(name));
        return exit(
          await withImages(share, flags, (options) =>
            runShardComparison(open, { ...options, comparison, shard }),
          ),
        );
      }
      const { folder, results } = await withImages(scenarios, flags, async (options) => {
        const folder = makeSeriesFolder('compare', reports);
        return { folder, results: await runComparison(comparison, { ...options, folder }) };
      });
      const verdict = verdictOf(results);
      const { json, page } = writeComparison(results, { folder, verdict });
      console.log(flags.json ? json : comparisonConsole(results));
      if (!flags.json) printPage('page', page);
      exit(exitCodes[verdict]);
    });
  return withShardOptions(command);
}

const EXAMPLES = `
Examples:
  blackstart compare databases                       Galera, replication, Group Replication and Pacemaker
  blackstart compare databases --only galera,kill    one cell of that table
  blackstart compare ours.yaml                       your own topologies and faults
  blackstart compare a/blackstart.yaml b/blackstart.yaml
                                                     two deployments of your own`;

function planOf({ title, candidates }: Comparison, { json }: CompareFlags): string {
  const topologies = candidates.map(({ name }) => name);
  const faults = candidates[0]?.faults.map(({ name }) => name) ?? [];
  const runs = topologies.length * (faults.length + 1);
  if (json) return JSON.stringify({ title, topologies, faults, runs }, null, 2);
  return `${title}\n  topologies: ${topologies.join(', ')}\n  faults: ${faults.join(', ')}\n  ${runs} runs, with one run of each topology without a fault`;
}

/** Builds all images first, because a build beside a running cluster would distort its times. */
async function withImages<Result>(
  scenarios: readonly Scenario[],
  { parallel = Math.min(2, availableParallelism()) }: CompareFlags,
  run: (options: Omit<CompareOptions, 'folder'>) => Promise<Result>,
): Promise<Result> {
  using activity = showInterruptible();
  const { progress, confirm, signal } = activity;
  await setUpFor(
    scenarios.map(({ topology }) => topology),
    { env: process.env, progress, confirm, signal },
  );
  return await run({ parallel, progress, signal });
}

import { Command } from 'commander';
import { assertConfigurable } from '../../../clusters/config-files/with-config.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { refusalOf } from '../../../run/preflight/check-scenario.ts';
import { configured } from '../../../run/prepare-run.ts';
import { meansAllBuiltIn } from '../../../run/selection/catalogue.ts';
import { namedScenarios } from '../../../run/selection/from-arguments.ts';
import {
  assertVersioned,
  withUpgrades,
  withVersions,
} from '../../../run/selection/with-versions.ts';
import { configOption, continueOption, profileOption } from '../../options/config.ts';
import { atLeastOne, wholeNumber } from '../../options/numbers.ts';
import { runOn, withShardOptions } from '../../options/shards.ts';
import { choicesOf, withVersionOptions } from '../../options/versions.ts';
import { askExplicitly } from '../../terminal/prompt.ts';
import { dryRun } from './dry-run.ts';
import type { RunFlags } from './run-trials.ts';

/** `blackstart run`: runs scenarios on real containers, and writes their reports. */
export function runCommand(exit: (code: number) => void): Command {
  const command = new Command('run')
    .argument(
      '[scenario...]',
      'names from `blackstart list`, YAML or JSON files, FILE#NAME, or folders (default: blackstart.yaml, or else all)',
    )
    .option('--seed <number>', 'seed for all random choices of the run', wholeNumber)
    .option(
      '--trials <number>',
      'number of runs of each scenario; --seed increases by 1 for each',
      atLeastOne,
      1,
    )
    .addOption(configOption())
    .addOption(profileOption())
    .addOption(continueOption().conflicts(['on', 'shard']))
    .option('--keep', 'leave the containers running until `blackstart clean`')
    .option('--suites <folder>', 'look up scenario names in the TypeScript files of this folder')
    .option('--reports <folder>', 'write the reports into this folder', 'reports')
    .option('--no-live', 'print plain lines instead of the live view')
    .option('--dry-run', 'start nothing; print the faults, their targets and the expected duration')
    .option('--verbose', 'print every assertion, the phases of each outage, and all evidence')
    .option('--json', 'print the results as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (names: readonly string[], flags: RunFlags, own: Command) => {
      const chosen = await namedScenarios(names, flags.suites);
      assertConfigurable(chosen, flags.config);
      const versions = choicesOf(flags);
      assertVersioned(chosen, versions);
      for (const scenario of chosen) withUpgrades(withVersions(scenario, versions));
      if (flags.dryRun !== true && meansAllBuiltIn(names, flags.suites)) await confirmAll(chosen);
      if (flags.dryRun !== true)
        for (const one of chosen) assertNotRefused(configured(one, { ...flags, versions }));
      if (flags.on !== undefined) return exit(await runOn(own, chosen.length * flags.trials));
      if (flags.dryRun === true) return dryRun(chosen, flags);
      // A dry run needs none of the code that starts a cluster and writes its reports.
      const { runChosen } = await import('./run-trials.ts');
      exit(await runChosen(chosen, flags));
    });
  return withShardOptions(withVersionOptions(command));
}

/** On a terminal, a bare `run` is more often typed in the wrong folder than meant to take hours. */
async function confirmAll({ length }: readonly Scenario[]): Promise<void> {
  if (process.stdin.isTTY !== true || process.stderr.isTTY !== true) return;
  const question = `This folder has no blackstart.yaml. Run all ${length} built-in scenarios?\nThat takes hours, and many of them are expected to fail.`;
  if (await askExplicitly(question)) return;
  throw new UsageError('no scenario was run', {
    hint: 'Name a scenario from `blackstart list`, or write blackstart.yaml for your deployment with `blackstart init`.',
  });
}

function assertNotRefused(scenario: Scenario): void {
  const cause = refusalOf(scenario);
  if (cause !== undefined)
    throw new UsageError(`${scenario.name}: ${cause.message}`, { hint: cause.hint, cause });
}

const EXAMPLES = `
Examples:
  blackstart run galera-kill               run one scenario
  blackstart run galera-kill --seed 7      the same seed gives the same random choices
  blackstart run galera-kill --trials 10   run it ten times and summarise the results
  blackstart run galera-kill --config galera=my-change
                                           apply your files on top of the defaults
  blackstart run control-plane-power --profile kolla
                                           use Kolla-Ansible's configuration
  blackstart run galera-kill --version 11.8
                                           run it on another version of the product
  blackstart run galera-kill --keep        inspect the containers afterwards with docker exec
  blackstart run incident.yaml             run your own scenario file
  blackstart run incident.yaml --dry-run   print the plan; start nothing
  blackstart run incident.yaml --trials 1000 --on hosts.txt
                                           divide the trials among hosts (docs/guides/shards.md)
  blackstart run --json > results.json     run all scenarios and save the results as JSON`;

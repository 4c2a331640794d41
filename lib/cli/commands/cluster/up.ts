import { Command } from 'commander';
import type { Configs } from '../../../clusters/config-files/with-config.ts';
import { imagesOf } from '../../../model/scenario/topology.ts';
import { planCluster } from '../../../tools/by-hand/bring-up.ts';
import { settingsIn } from '../../../tools/by-hand/fault-arguments.ts';
import {
  type ContinueFlags,
  configOption,
  continueOption,
  profileOption,
} from '../../options/config.ts';
import { wholeNumber } from '../../options/numbers.ts';
import { startCluster } from './start-cluster.ts';

interface UpFlags extends ContinueFlags {
  readonly name?: string;
  readonly config: Configs;
  readonly profile?: string;
  readonly load: boolean;
  readonly skewableClock?: true;
  readonly seed?: number;
  readonly reports: string;
  readonly json?: true;
}

/** `blackstart up`: starts a cluster that runs until `blackstart down`. */
export function upCommand(): Command {
  return new Command('up')
    .argument(
      '<topology>',
      'a topology from docs/reference/scenario-settings.md, such as galera, or a scenario file',
    )
    .argument('[setting=value...]', 'settings of the topology')
    .option('--name <name>', 'cluster name for other commands (default: the topology’s name)')
    .addOption(configOption())
    .addOption(profileOption())
    .addOption(continueOption())
    .option('--no-load', 'run no load until `blackstart load start`')
    .option('--skewable-clock', 'allow the clock-skew fault; some products do not start with this')
    .option('--seed <number>', 'seed for random targets such as `one` and `minority`', wholeNumber)
    .option('--reports <folder>', 'write the report into this folder', 'reports')
    .option('--json', 'print the cluster’s name, machines and health as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (what: string, args: readonly string[], flags: UpFlags) => {
      const { name, config, profile, seed, reports, json } = flags;
      const { asked, scenario } = planCluster({
        what,
        name,
        config,
        profile,
        seed,
        reports,
        settings: settingsIn(args),
        load: flags.load ? 'usual' : 'none',
        clock: flags.skewableClock === true ? 'skewable' : 'plain',
      });
      const { steady, detail } = await startCluster(
        { ...asked, continues: flags.continue },
        imagesOf(scenario.topology),
      );
      const machines = scenario.topology.machines.map((machine) => machine.name);
      if (json === true) {
        console.log(JSON.stringify({ name: asked.name, machines, steady, detail }, null, 2));
        return;
      }
      console.log(`${asked.name} is up: ${machines.join(', ')}`);
      if (!steady) console.log(`  warning: it is not steady: ${detail}`);
      console.log(
        `  next: blackstart status --watch, blackstart fault kill ${machines[0]} --for 10s`,
      );
      console.log('  when you are done: blackstart down');
    });
}

const EXAMPLES = `
Examples:
  blackstart up galera                          start three nodes under load
  blackstart up galera nodes=5 --name five      start a second cluster with five nodes
  blackstart up galera --config galera=my-change
  blackstart up incident.yaml                   start a scenario's cluster, without its faults`;

import { Command } from 'commander';
import type { Json } from '../../../history/format/values.ts';
import { runningCluster } from '../../../tools/by-hand/clusters.ts';
import { sendRequest } from '../../../tools/by-hand/daemon/client.ts';
import { settingsIn } from '../../../tools/by-hand/fault-arguments.ts';
import { withReminders } from '../../terminal/plain-lines.ts';
import { type ClusterFlags, nameOption } from './name-option.ts';

interface LoadFlags extends ClusterFlags {
  readonly json?: true;
}

/** `blackstart load`: starts and stops background load. */
export function loadCommand(): Command {
  return new Command('load')
    .addHelpText('after', EXAMPLES)
    .addCommand(startCommand())
    .addCommand(stopCommand());
}

function startCommand(): Command {
  return new Command('start')
    .description('start a workload, or resume the stopped ones')
    .argument(
      '[workload]',
      'a workload from docs/reference/scenario-settings.md (default: the stopped ones, or else the default load)',
    )
    .argument('[setting=value...]', 'settings of the workload')
    .addOption(nameOption())
    .option('--json', 'print the started workloads as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (workload: string | undefined, args: readonly string[], flags: LoadFlags) => {
      const cluster = runningCluster(flags.name, process.env);
      const settings = settingsIn(args);
      const named = Object.keys(settings).length === 0 ? workload : { [workload ?? '']: settings };
      const begun = await withReminders('starting the load', (progress) =>
        sendRequest(
          cluster,
          { order: 'load-start', workload: named as Json | undefined },
          progress,
        ),
      );
      if (flags.json === true) console.log(JSON.stringify(begun));
      else console.log(`running: ${begun.join(', ')}; to see the rates: blackstart status --watch`);
    });
}

function stopCommand(): Command {
  return new Command('stop')
    .description('stop one workload, or all; recovery is not measured without load')
    .argument('[workload]', 'its name in `blackstart status` (default: all workloads)')
    .addOption(nameOption())
    .option('--json', 'print the stopped workloads as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (workload: string | undefined, flags: LoadFlags) => {
      const cluster = runningCluster(flags.name, process.env);
      const stopped = await withReminders('stopping the load', (progress) =>
        sendRequest(cluster, { order: 'load-stop', name: workload }, progress),
      );
      console.log(flags.json === true ? JSON.stringify(stopped) : `stopped: ${stopped.join(', ')}`);
    });
}

const EXAMPLES = `
Examples:
  blackstart load stop
  blackstart load start                              resume the stopped workloads
  blackstart load start bank ratePerSecond=50        add another workload`;

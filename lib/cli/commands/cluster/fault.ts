import { Command } from 'commander';
import type { Json } from '../../../history/format/values.ts';
import { exitCodes } from '../../../judge/verdict/verdict.ts';
import { runningCluster, storedMachineNames } from '../../../tools/by-hand/clusters.ts';
import { sendRequest } from '../../../tools/by-hand/daemon/client.ts';
import { parseFaultArguments } from '../../../tools/by-hand/fault-arguments.ts';
import { withReminders } from '../../terminal/plain-lines.ts';
import { faultLines, isProven } from './fault-lines.ts';
import { type ClusterFlags, nameOption } from './name-option.ts';

interface FaultFlags extends ClusterFlags {
  readonly for?: string;
  readonly of?: string;
  readonly rolling?: true;
  readonly every?: string;
  readonly json?: true;
}

/** `blackstart fault`: injects one fault now. */
export function faultCommand(exit: (code: number) => void): Command {
  return new Command('fault')
    .argument(
      '<kind>',
      'kill, pause, partition, power-cycle, ... (see docs/reference/scenario-settings.md)',
    )
    .argument(
      '<target...>',
      'the machines, a service (machine/service) or a role; then the fault’s parameters as name=value',
    )
    .option(
      '--for <duration>',
      'how long the fault lasts, such as 40s or 1m30s (default: until `blackstart heal`)',
    )
    .option(
      '--of <system>',
      'the system whose machines or role are meant, as in: primary --of redis',
    )
    .option('--rolling', 'one machine at a time, each after the previous one is healed')
    .option(
      '--every <duration>',
      'start on the next machine after this time, even if the previous fault is still active',
    )
    .addOption(nameOption())
    .option('--json', 'print the injected fault as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (kind: string, args: readonly string[], flags: FaultFlags) => {
      const cluster = runningCluster(flags.name, process.env);
      const names = storedMachineNames(cluster.spec);
      const { fault, target } = parseFaultArguments([kind, ...args], flags, names);
      const request = { order: 'fault', fault: fault as Json, target: target as Json } as const;
      const injected = await withReminders(`injecting ${kind}`, (progress) =>
        sendRequest(cluster, request, progress),
      );
      if (flags.json === true) console.log(JSON.stringify(injected, null, 2));
      else console.log(faultLines(injected).join('\n'));
      exit(isProven(injected) ? exitCodes.pass : exitCodes.unknown);
    });
}

const EXAMPLES = `
Examples:
  blackstart fault pause controller-2 --for 40s
  blackstart fault kill controller-2/haproxy             kill one service until it is healed
  blackstart fault power-cycle primary --for 20s         target the current primary
  blackstart fault partition galera-1 / galera-2,galera-3   " / " separates the two sides
  blackstart fault degrade galera-3 delayMs=200ms loss=0.01 --for 1m   200 ms delay, 1 % loss`;

import { createReadStream, existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { monotonicClock } from '../../../core/async/clock.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { findCluster } from '../../../features/by-hand/clusters.ts';
import { serviceNamed } from '../../../features/by-hand/services.ts';
import { topologyOf } from '../../../features/by-hand/session-of.ts';
import { type ClusterFlags, nameOption } from './name-option.ts';

const EVERY_MS = 250;

/** `blackstart logs`: prints a service's log, with times in seconds since the run started. */
export function logsCommand(): Command {
  return new Command('logs')
    .argument(
      '<service>',
      'machine/service, such as galera-1/mariadb; either part alone if it is unique',
    )
    .option('--follow', 'keep printing new lines until Ctrl-C')
    .addOption(nameOption())
    .addHelpText('after', '\nExamples:\n  blackstart logs galera-1 --follow')
    .action(async (text: string, { name, follow }: ClusterFlags & { readonly follow?: true }) => {
      const cluster = findCluster(name, process.env);
      const { machine, service } = serviceNamed(text, topologyOf(cluster.spec));
      const folder = cluster.daemon?.folder;
      if (folder === undefined) {
        throw new UsageError(`${cluster.name} has not started yet`, {
          hint: 'blackstart status shows its progress.',
        });
      }
      const path = join(folder, `${machine}-${service}.log`);
      let isRead = true;
      process.stdout.once('error', () => {
        isRead = false;
      });
      let from = await print(path, 0);
      while (follow === true && isRead) {
        await monotonicClock.sleep(EVERY_MS);
        from = await print(path, from);
      }
    });
}

/** Prints the file from a byte offset and returns the next offset. */
async function print(path: string, from: number): Promise<number> {
  const size = existsSync(path) ? statSync(path).size : 0;
  if (size <= from) return from;
  for await (const chunk of createReadStream(path, { start: from, end: size - 1 })) {
    process.stdout.write(chunk);
  }
  return size;
}

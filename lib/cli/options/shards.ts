import { type Command, Option } from 'commander';
import { UsageError } from '../../core/errors/errors.ts';
import { MAX_SHARDS, parseShard } from '../../model/scenario/shard.ts';
import type { ShardFlags } from '../on-other-hosts.ts';
import { atLeastOne } from './numbers.ts';

export type { ShardFlags };

/** Adds the options that divide a command's work among hosts. */
export const withShardOptions = (command: Command): Command =>
  command
    .optionsGroup('On many hosts (docs/guides/shards.md):')
    .addOption(
      new Option(
        '--shard <index/count>',
        'do only this share of the work, such as 3/40; `merge` joins the shares',
      )
        .argParser(parseShard)
        .conflicts(['on', 'json', 'format', 'dryRun', 'mutations', 'keep']),
    )
    .addOption(
      new Option(
        '--on <kubernetes|file>',
        'run all shards in Kubernetes or on the SSH hosts of a file, and merge them',
      ).conflicts(['mutations', 'keep']),
    )
    .option(
      '--shards <number>',
      'with --on: the number of shards (default: one for each host, or 10 pods)',
      atLeastOne,
    )
    .option(
      '--runner <image>',
      'with --on kubernetes: the image from `blackstart prepare --runner`',
    )
    .option(
      '--pod-spec <file>',
      'with --on kubernetes: settings to merge into the spec of the pods',
    )
    .optionsGroup('Options:')
    .hook('preAction', (own) => assertFitting(own.opts()));

/** Runs a command with `--on`. That code is loaded on demand, because merging shards imports almost every command. */
export const runOn = async (command: Command, pieces?: number): Promise<number> =>
  (await import('../on-other-hosts.ts')).runOnOtherHosts(command, pieces);

function assertFitting({ on, shards, runner, podSpec }: ShardFlags): void {
  const refuse = (message: string, hint: string): never => {
    throw new UsageError(message, { hint });
  };
  if (on === undefined && shards !== undefined) {
    refuse(
      '--shards: expected --on as well, found none',
      'To run one share on this host, use --shard 3/40.',
    );
  }
  if ((shards ?? 0) > MAX_SHARDS)
    refuse(`--shards: expected at most ${MAX_SHARDS}, found ${shards}`, 'Use fewer shards.');
  if (on !== 'kubernetes' && (runner ?? podSpec) !== undefined) {
    refuse(
      `--runner and --pod-spec: expected --on kubernetes as well, found ${on === undefined ? 'none' : `--on ${on}`}`,
      'Add it, or remove these options.',
    );
  }
  if (on === 'kubernetes' && runner === undefined) {
    refuse(
      '--on kubernetes: expected --runner <image>, found none',
      'Build it with `blackstart prepare <scenario> --runner <image>`, and push it to your registry.',
    );
  }
}

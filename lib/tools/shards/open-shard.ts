import { globSync, readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { monotonicClock } from '../../core/async/clock.ts';
import { makeFolder, storingResult } from '../../core/errors/write-errors.ts';
import { exitCodes, type VerdictKind } from '../../judge/verdict/verdict.ts';
import { PRODUCT_VERSION } from '../../model/cluster/versions.ts';
import type { Shard } from '../../model/scenario/shard.ts';
import { ownerState, thisProcess } from '../../platforms/docker/api/owner.ts';
import type { Results as RunResults } from '../../report/results-schema.ts';
import { newRunId } from '../../run/run-id.ts';
import type { Job } from './job.ts';
import {
  evidenceIn,
  isFinal,
  isRecent,
  readShard,
  type ShardFile,
  type StoredShard,
  shardFoldersIn,
  writeShard,
} from './shard-file.ts';

/** The folder of a shard that is running. If it is disposed of before it has finished, its verdict is `error`. */
export interface OpenShard<Results> extends Disposable {
  readonly folder: string;
  readonly host: string;
  /** What an earlier attempt found. Only its trials without a verdict may run again. */
  readonly earlier: Results | undefined;
  /** Stores the results so far, so that they outlive this process. */
  save(results: Results): void;
  /** Stores the results, and returns the exit code. */
  finish(verdict: VerdictKind, results: Results): number;
}

export interface OpenShardOptions {
  readonly command: ShardFile['command'];
  readonly shard: Shard;
  readonly job: Job;
  readonly reports: string;
  readonly say?: (line: string) => void;
}

/**
 * Continues the shard of the same job that was interrupted or ended in an error, if `reports` has one. Otherwise it
 * makes a new folder. A finished shard is left as it is, so a second attempt cannot replace a verdict.
 */
export function openShard<Results>(options: OpenShardOptions): OpenShard<Results> {
  const { command, shard, job, reports, say = console.error } = options;
  const before = unfinishedShard(options);
  const name = `shard-${shard.index}-of-${shard.count}`;
  const folder = before?.folder ?? resolve(reports, `${name}-${newRunId(new Date())}`);
  const shown = relative(process.cwd(), folder);
  const host = process.env['BLACKSTART_HOST'] || hostname();
  const startedAt = before?.startedAt ?? new Date().toISOString();
  const beganAt = monotonicClock.now() - (before?.durationMs ?? 0);
  let written: Pick<ShardFile, 'results' | 'verdict'> = {};
  const write = (results: unknown, verdict?: VerdictKind): void => {
    written = { results, verdict };
    writeShard(folder, {
      format: 'blackstart-shard',
      version: 1,
      command,
      shard,
      job,
      host,
      startedAt,
      ...(verdict && { products: productsIn(folder), files: evidenceIn(folder) }),
      owner: thisProcess(),
      durationMs: Math.round(monotonicClock.now() - beganAt),
      verdict,
      results,
    });
  };
  if (before !== undefined) say(`continuing ${shown}: only its trials without a verdict are run`);
  makeFolder(folder);
  write(before?.results);
  return {
    folder,
    host,
    earlier: before?.results as Results | undefined,
    save: (results) => void storingResult(() => write(results)),
    finish: (verdict, results) => {
      const error = storingResult(() => write(results, verdict));
      say(`shard ${shard.index} of ${shard.count}: ${verdict}. This is only its share of the job.`);
      if (error === undefined)
        say(
          `  folder: ${shown}\n  next: blackstart merge <the folders of all ${shard.count} shards>`,
        );
      return exitCodes[verdict];
    },
    [Symbol.dispose]: () => {
      if (written.verdict === undefined) storingResult(() => write(written.results, 'error'));
    },
  };
}

function unfinishedShard({
  command,
  shard,
  job,
  reports,
}: OpenShardOptions): StoredShard | undefined {
  const newest = shardFoldersIn(resolve(reports), 1)
    .filter((folder) => folder.includes(`shard-${shard.index}-of-${shard.count}-`))
    .map(readShard)
    .filter((one) => typeof one !== 'string')
    .findLast((one) => isDeepStrictEqual([one.command, one.shard, one.job], [command, shard, job]));
  if (newest === undefined || isFinal(newest) || !isRecent(newest.folder)) return undefined;
  const isRunning =
    newest.verdict === undefined &&
    newest.owner !== thisProcess() &&
    ownerState(newest.owner) === 'alive';
  return isRunning ? undefined : newest;
}

/** Hosts build their own images, so they may have got different releases of one version. */
function productsIn(folder: string): Record<string, string> {
  const found = globSync('**/results.json', { cwd: folder }).flatMap((path) => {
    const { scenario, versions, verdict }: RunResults = JSON.parse(
      readFileSync(join(folder, path), 'utf8'),
    );
    const reported = Object.entries(verdict === 'error' ? {} : versions).filter(([name]) =>
      name.startsWith(PRODUCT_VERSION),
    );
    return reported.map(([name, version]) => ({ name: `${name} in ${scenario}`, version }));
  });
  const byName = [...Map.groupBy(found, ({ name }) => name)];
  return Object.fromEntries(
    byName.map(([name, all]) => [
      name,
      [...new Set(all.map(({ version }) => version))].toSorted().join(' and '),
    ]),
  );
}

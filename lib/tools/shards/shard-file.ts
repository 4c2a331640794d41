import { existsSync, globSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { monotonicClock } from '../../core/async/clock.ts';
import { messageOf } from '../../core/errors/errors.ts';
import { digest } from '../../core/text/digest.ts';
import { restoreInfinity, storeInfinity } from '../../core/text/json.ts';
import { maskValue } from '../../core/text/mask-file.ts';
import { gateShardNames, runNames } from '../../history/stored-names.ts';
import { MAX_SHARDS } from '../../model/scenario/shard.ts';
import { writeReportFile } from '../../run/store/report-file.ts';

export const SHARD_FILE = 'shard.json';

const schema = z.object({
  format: z.literal('blackstart-shard'),
  version: z.literal(1),
  command: z.enum(['run', 'gate', 'explore', 'compare', 'test']),
  shard: z
    .object({ index: z.int().min(1), count: z.int().max(MAX_SHARDS) })
    .refine(({ index, count }) => index <= count),
  job: z.record(z.string(), z.string()),
  /** The versions that the products have reported, once it has finished. */
  products: z.record(z.string(), z.string()).optional(),
  /** The sizes of its runs' histories and results by path, once it has finished. */
  files: z.record(z.string(), z.number()).optional(),
  host: z.string(),
  /** The process that writes it. */
  owner: z.string(),
  startedAt: z.iso.datetime(),
  durationMs: z.number(),
  /** Absent until the shard has finished. */
  verdict: z.enum(['pass', 'fail', 'unknown', 'skipped', 'error']).optional(),
  /** What the command has found so far. */
  results: z.unknown().optional(),
});

export type ShardFile = z.infer<typeof schema>;

/** A shard's file, and the folder that it was read from. */
export interface StoredShard<Results = unknown> extends Omit<ShardFile, 'results'> {
  readonly folder: string;
  readonly results?: Results | undefined;
}

/** Whether a shard has a verdict that further trials cannot change. Such a shard is never continued. */
export const isFinal = ({ verdict }: Pick<ShardFile, 'verdict'>): boolean =>
  verdict !== undefined && verdict !== 'error';

/** Older unfinished work is not continued, so that a nightly run does not count the trials of the night before. */
const CONTINUED_WITHIN_MS = 12 * 3_600_000;

export const isRecent = (path: string): boolean =>
  monotonicClock.wallTime() - statSync(path).mtimeMs < CONTINUED_WITHIN_MS;

/** The commands whose results are stored with other field names than the code uses. */
const NAMES = new Map<
  ShardFile['command'],
  Record<'toStored' | 'fromStored', (results: unknown) => unknown>
>([
  ['run', runNames],
  ['gate', gateShardNames],
]);

/** Writes shard.json. The schema cannot check `results`, whose shape depends on the command, so a digest guards them. */
export function writeShard(folder: string, file: ShardFile): void {
  const results = NAMES.get(file.command)?.toStored(file.results) ?? file.results;
  const plain = JSON.parse(JSON.stringify({ ...file, results }, storeInfinity));
  writeReportFile(
    join(folder, SHARD_FILE),
    `${JSON.stringify({ ...plain, digest: digest([maskValue(plain.results)]) })}\n`,
  );
}

/** Returns the reason if the file cannot be read. */
export function readShard(folder: string): StoredShard | string {
  const path = join(folder, SHARD_FILE);
  try {
    const plain = JSON.parse(readFileSync(path, 'utf8'));
    const { data, error } = schema.safeParse(plain);
    const [issue] = error?.issues ?? [];
    if (data === undefined) return `${path}: ${issue?.path.join('.')}: ${issue?.message}`;
    if (plain.digest !== digest([plain.results]))
      return `${path}: its results were changed after they were written`;
    const current = NAMES.get(data.command)?.fromStored(data.results) ?? data.results;
    const [results] = JSON.parse(JSON.stringify([current]), restoreInfinity);
    return { ...data, folder, results: results ?? undefined };
  } catch (error) {
    return `${path}: ${messageOf(error)}`;
  }
}

/** CI services add a level or two to the folders that they collect. */
const MAX_DEPTH = 4;

/** The shard folders at or below a folder, sorted by name. */
export function shardFoldersIn(folder: string, depth = MAX_DEPTH): readonly string[] {
  if (existsSync(join(folder, SHARD_FILE))) return [folder];
  if (depth === 0 || !existsSync(folder) || existsSync(join(folder, 'history.jsonl'))) return [];
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !['node_modules', '.git'].includes(entry.name))
    .map(({ name }) => name)
    .toSorted()
    .flatMap((name) => shardFoldersIn(join(folder, name), depth - 1));
}

/** The files that a shard's verdict rests on, with their sizes. */
export const evidenceIn = (folder: string): Record<string, number> =>
  Object.fromEntries(
    globSync('**/{history.jsonl,results.json}', { cwd: folder, exclude: ['**/latest'] }).map(
      (path) => [path, statSync(join(folder, path)).size],
    ),
  );

/** The first file of a shard that is missing or has another size, as after a failed copy. */
export const damageOf = ({ folder, files = {} }: StoredShard): string | undefined =>
  Object.entries(files).find(
    ([path, bytes]) => statSync(join(folder, path), { throwIfNoEntry: false })?.size !== bytes,
  )?.[0];

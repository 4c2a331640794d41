import { statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { UsageError } from '../../../core/errors/errors.ts';
import { nounFor, shortList } from '../../../core/text/wording.ts';
import { worst } from '../../../judge/verdict/verdict.ts';
import {
  damageOf,
  readShard,
  SHARD_FILE,
  type StoredShard,
  shardFoldersIn,
} from '../shard-file.ts';

/** The shards of one job. */
export interface CheckedShards {
  /** One for each index that was found, in their order. Of doubled shards, it is the one with the worst verdict. */
  readonly shards: readonly [StoredShard, ...StoredShard[]];
  readonly missing: readonly number[];
  readonly doubled: readonly number[];
  readonly unfinished: readonly number[];
  /** All that keeps these shards from giving a pass, in a sentence. */
  readonly incomplete: string | undefined;
}

/**
 * Finds the shards in these folders, and checks that they make one whole job.
 *
 * @throws UsageError if there is none, or if they are of different jobs
 */
export function checkShards(folders: readonly string[]): CheckedShards {
  const absent = folders.find(
    (folder) => !statSync(folder, { throwIfNoEntry: false })?.isDirectory(),
  );
  if (absent !== undefined)
    throw new UsageError(`merge: expected a folder, found none at ${absent}`, { hint: HINT });
  const found = new Set(folders.flatMap((folder) => shardFoldersIn(resolve(folder))));
  const read = [...found].map(readShard);
  const damaged = read.filter((one) => typeof one === 'string');
  const all = read.filter((one) => typeof one !== 'string');
  const byIndex = Map.groupBy(
    all.toSorted((one, other) => one.shard.index - other.shard.index),
    ({ shard }) => shard.index,
  );
  const [first, ...others] = [...byIndex.values()].flatMap(worstOf);
  if (first === undefined) {
    const why = damaged[0] ?? `found no ${SHARD_FILE} in ${shortList(folders)}`;
    throw new UsageError(`merge: expected the folders of shards, ${why}`, { hint: HINT });
  }
  for (const other of all) assertSameJob(first, other);
  assertSameProducts(all);
  const shards = [first, ...others] as const;
  const { count } = first.shard;
  const missing = Array.from({ length: count }, (_, index) => index + 1).filter(
    (index) => !byIndex.has(index),
  );
  const doubled = [...byIndex].filter(([, same]) => same.length > 1);
  const unfinished = shards
    .filter(({ verdict }) => verdict === undefined)
    .map(({ shard }) => shard.index);
  const problems = [
    ...(missing.length === 0
      ? []
      : [`${named(missing)} of ${count} ${missing.length === 1 ? 'is' : 'are'} missing`]),
    ...(unfinished.length === 0 ? [] : [`${named(unfinished)} did not finish`]),
    ...doubled.map(
      ([index, same]) => `shard ${index} is doubled (${same.map(shown).join(' and ')})`,
    ),
    ...shards.flatMap((one) => {
      const path = damageOf(one);
      return path === undefined
        ? []
        : `shard ${one.shard.index} is damaged (${path} is missing or changed)`;
    }),
    ...damaged.map((why) => `a shard cannot be read (${why})`),
  ];
  return {
    shards,
    missing,
    unfinished,
    doubled: doubled.map(([index]) => index),
    incomplete: problems.length === 0 ? undefined : shortList(problems),
  };
}

const HINT =
  'A command with --shard prints its folder. Give those folders, or a folder that contains them.';

const named = (indexes: readonly number[]): string =>
  `${nounFor(indexes.length, 'shard')} ${shortList(indexes.map(String), 20)}`;

const shown = ({ folder }: StoredShard): string => relative(process.cwd(), folder) || '.';

/** A second attempt must not hide the failure of the first. */
function worstOf(same: readonly StoredShard[]): readonly StoredShard[] {
  const kinds = same.flatMap(({ verdict }) => verdict ?? []);
  const kind = worst(kinds.filter((one) => one !== 'error'));
  return [same.find(({ verdict }) => verdict === kind) ?? same[0] ?? []].flat();
}

function assertSameJob(one: StoredShard, other: StoredShard): void {
  const [ours = {}, theirs = {}] = [one, other].map(
    ({ command, shard, job }): Record<string, string> => ({
      command,
      ...job,
      'number of shards': `${shard.count}`,
    }),
  );
  const [name, ...more] = Object.keys({ ...ours, ...theirs }).filter(
    (key) => ours[key] !== theirs[key],
  );
  if (name !== undefined)
    throw differing(
      name,
      [
        [one, ours[name]],
        [other, theirs[name]],
      ],
      more,
    );
}

/** A shard of a gate that ended early may have run only one arm, and so only one of two versions. */
function assertSameProducts(shards: readonly StoredShard[]): void {
  const reported = shards.flatMap((shard) =>
    Object.entries(shard.products ?? {}).map(([name, versions]) => ({ shard, name, versions })),
  );
  for (const [name, all] of Map.groupBy(reported, (one) => one.name)) {
    const [most] = all.toSorted((one, other) => other.versions.length - one.versions.length);
    const other = all.find(
      ({ versions }) =>
        versions !== most?.versions && !most?.versions.split(' and ').includes(versions),
    );
    if (most !== undefined && other !== undefined)
      throw differing(name, [
        [most.shard, most.versions],
        [other.shard, other.versions],
      ]);
  }
}

const differing = (
  name: string,
  values: readonly (readonly [StoredShard, string | undefined])[],
  more: readonly string[] = [],
): UsageError =>
  new UsageError(
    `merge: expected shards of one job, found a different ${name}: ${values.map(([shard, value = 'none']) => `${value} in ${shown(shard)}`).join(', ')}${more.length === 0 ? '' : `. These differ too: ${shortList(more, 10)}`}`,
    {
      hint: 'Run all shards with the same command, files, images and version of Blackstart. Pull an image that the project does not build, or load one copy of it on all hosts. Merge each job by itself.',
    },
  );

import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import recorded from './file-seconds.json' with { type: 'json' };

export interface TimedFile {
  readonly project: string;
  readonly path: string;
  readonly seconds: number;
}

const RECORDED: Readonly<Record<string, number>> = recorded;
/** Shorter files are not recorded. */
const SHORT_SECONDS = 5;
/** Named here, because the number of workers that vitest reports can differ between hosts. */
const TWO_AT_A_TIME = ['smoke', 'engine', 'suites'];

/** Divides and orders the test files by their recorded times. */
export class TimedSequencer extends BaseSequencer {
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {};
    return divide(this.timed(files), count)[index - 1]?.map(({ file }) => file) ?? [];
  }

  /** A long file that started last would leave the other workers idle. */
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return this.timed(await super.sort(files))
      .toSorted(longestFirst)
      .map(({ file }) => file);
  }

  private timed(
    files: readonly TestSpecification[],
  ): readonly (TimedFile & { readonly file: TestSpecification })[] {
    return files.map((file) => {
      const path = relative(this.ctx.config.root, file.moduleId);
      return { file, path, project: file.project.name, seconds: RECORDED[path] ?? SHORT_SECONDS };
    });
  }
}

/** Gives each batch, the longest first, to the shard with the least work. Every host gets the same result. */
export function divide<File extends TimedFile>(
  files: readonly File[],
  count: number,
): readonly (readonly File[])[] {
  const shards = Array.from({ length: count }, () => ({ seconds: 0, files: [] as File[] }));
  const paired = files.length > count ? TWO_AT_A_TIME : [];
  for (const batch of batchesOf(files, paired).toSorted(longestFirst)) {
    const least = shards.reduce((one, other) => (other.seconds < one.seconds ? other : one));
    least.seconds += batch.seconds;
    least.files.push(...batch.files);
  }
  return shards.map((shard) => shard.files);
}

/** Files of similar length that their project runs at the same time. */
function batchesOf<File extends TimedFile>(
  files: readonly File[],
  paired: readonly string[],
): readonly { readonly seconds: number; readonly files: readonly File[] }[] {
  const ordered = files.toSorted(
    (one, other) => longestFirst(one, other) || (one.path < other.path ? -1 : 1),
  );
  return [...Map.groupBy(ordered, ({ project }) => project)].flatMap(([project, own]) => {
    const size = paired.includes(project) ? 2 : 1;
    return own.flatMap(({ seconds }, position) =>
      position % size === 0 ? { seconds, files: own.slice(position, position + size) } : [],
    );
  });
}

const longestFirst = (one: Pick<TimedFile, 'seconds'>, other: Pick<TimedFile, 'seconds'>): number =>
  other.seconds - one.seconds;

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { isAbsolute, join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type Docker from 'dockerode';
import { z } from 'zod';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { mapConcurrently } from '../../core/async/map-concurrently.ts';
import type { Progress } from '../../core/async/progress.ts';
import { imageName } from '../../core/cluster/image-name.ts';
import { HarnessError, messageOf, UsageError } from '../../core/errors/errors.ts';
import { type DockerMessage, followProgress } from '../docker/follow-progress.ts';
import { cgroupParent } from '../machines/cgroup-parent.ts';
import { BUILD_SHARES } from '../machines/cpu-shares.ts';
import { type PlannedBuild, planBuilds } from './build-plan.ts';
import { type BuildReport, reportBuilds } from './build-report.ts';
import { findImage, type ImageRef } from './find.ts';
import { micromambaImage } from './micromamba.ts';
import { buildOutputTail } from './output-tail.ts';
import { withPackageIndex } from './package-index.ts';

export interface ImagesOptions {
  readonly docker: Docker;
  readonly base: ImageRef;
  /** The folder that has one sub-folder per image. */
  readonly folder: string;
  /** The images needed: names of its sub-folders, or paths of other folders. */
  readonly names: readonly string[];
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
}

/** Builds the missing images, one per CPU in parallel. Returns the tags by name. */
export async function ensureImages(options: ImagesOptions): Promise<ReadonlyMap<string, string>> {
  const { docker, base, folder, names, progress } = options;
  const tags = new Map(names.map((name) => [name, imageTag(name, folder, base)]));
  const missing = await allAfterSettled(
    [...tags].map(async ([name, tag]) => ((await inUse(docker, tag)) ? [] : [name])),
  );
  const planned = planBuilds(folder, missing.flat());
  if (planned.length > 1) {
    progress('fetching the package index');
    const indexed = await withPackageIndex(docker, base);
    await buildAll(planned, { ...options, on: indexed }).finally(() =>
      docker.getImage(indexed.tag).remove(),
    );
  } else {
    await buildAll(planned, { ...options, on: base });
  }
  return tags;
}

interface BuildOptions extends ImagesOptions {
  /** The base image, or a copy of it with the package index for these builds. */
  readonly on: ImageRef;
}

async function buildAll(planned: readonly PlannedBuild[], options: BuildOptions): Promise<void> {
  const { docker, base, folder, progress } = options;
  const report = reportBuilds(planned, progress);
  await mapConcurrently(availableParallelism(), planned, async ({ name }) => {
    const tag = imageTag(name, folder, base);
    report.begun(name);
    await build(name, tag, options, report);
    await removeOlder(name, tag, docker);
    report.done(name);
  });
}

/**
 * User-defined images get another prefix, so they never replace a built-in image of the same name.
 */
const repositoryOf = (name: string): string =>
  `${isAbsolute(name) ? 'blackstart-own' : 'blackstart'}/${imageName(name)}`;

/**
 * The tag `blackstart/<name>:<hash>`. An unchanged folder on an unchanged base is never rebuilt.
 * The initial data of clusters is built into the image, so there is no separate cache that could be
 * stale.
 */
export function imageTag(name: string, folder: string, base: ImageRef): string {
  const hash = createHash('sha256').update(base.id);
  const context = resolve(folder, name);
  for (const file of filesOf(context)) {
    const path = join(context, file);
    const executable = (statSync(path).mode & 0o100) !== 0 ? 'x' : '-';
    hash.update(`\0${file}\0${executable}\0`).update(readFileSync(path));
  }
  return `${repositoryOf(name)}:${hash.digest('hex').slice(0, 12)}`;
}

function filesOf(folder: string): readonly string[] {
  if (!existsSync(join(folder, 'Dockerfile'))) {
    throw new UsageError(`expected a Dockerfile in ${folder}, found none`, {
      hint: 'An image is a folder under images/ with a Dockerfile.',
    });
  }
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => statSync(join(folder, file)).isFile())
    .toSorted();
}

/**
 * Uses the Docker API directly, because the builder of testcontainers hides a failed build's
 * output.
 */
async function build(
  name: string,
  tag: string,
  { docker, on, folder, signal }: BuildOptions,
  report: BuildReport,
): Promise<void> {
  const context = resolve(folder, name);
  const output: string[] = [];
  try {
    const parent = await cgroupParent(docker);
    const stream = await docker.buildImage(
      { context, src: [...filesOf(context)] },
      {
        t: tag,
        buildargs: { BASE: on.tag, ...(await condaArguments(context, docker)) },
        labels: { 'org.blackstart.image': imageName(name) },
        rm: true,
        forcerm: true,
        cpushares: BUILD_SHARES,
        ...(parent !== undefined && { cgroupparent: parent }),
      },
    );
    const onMessage = ({ stream: text }: DockerMessage) => {
      if (text === undefined) return;
      output.push(text);
      const step = text.match(/^Step (\d+\/\d+) : /)?.[1];
      if (step !== undefined) report.at(name, step);
    };
    await followProgress(docker, stream, { onMessage, signal });
  } catch (cause) {
    signal?.throwIfAborted();
    const last = buildOutputTail(output.join('')).join('\n    ');
    throw new HarnessError(
      'IMAGE',
      `image ${imageName(name)} can't be built: ${stripVTControlCharacters(messageOf(cause))}`,
      {
        hint: `See ${context}/Dockerfile; its build ended with:\n    ${last}`,
        cause,
      },
    );
  }
}

async function condaArguments(context: string, docker: Docker): Promise<Record<string, string>> {
  const isWanted = /^ARG MICROMAMBA\b/m.test(readFileSync(join(context, 'Dockerfile'), 'utf8'));
  return isWanted ? { MICROMAMBA: await micromambaImage(docker, process.env) } : {};
}

/** Longer than a run needs between finding its images and creating its last container. */
const TAKEN_WITHIN_HOURS = 1;

/**
 * Whether an image exists. It is tagged again, so that `removeOlder` sees the use in Docker's last
 * tag time.
 */
async function inUse(docker: Docker, tag: string): Promise<boolean> {
  if ((await findImage(docker, tag)) === undefined) return false;
  const [repo = '', version = ''] = tag.split(':');
  await docker.getImage(tag).tag({ repo, tag: version });
  return true;
}

/**
 * Removes older images of the same folder. An image is kept if a container uses it, or if it was
 * used recently, because another checkout may be about to start it.
 */
async function removeOlder(name: string, tag: string, docker: Docker): Promise<void> {
  const images = await docker.listImages({ filters: { reference: [repositoryOf(name)] } });
  const older = images.flatMap(({ RepoTags: tags }) => tags ?? []).filter((other) => other !== tag);
  const longAgo = new Date();
  longAgo.setHours(longAgo.getHours() - TAKEN_WITHIN_HOURS);
  for (const other of older) {
    const image = docker.getImage(other);
    const found = await image.inspect().catch(unlessUsedOrGone);
    if (found === undefined || takenAt(found) > longAgo) continue;
    await image.remove().catch(unlessUsedOrGone);
  }
}

const imageSchema = z.object({
  Created: z.string(),
  Metadata: z.object({ LastTagTime: z.string() }).optional(),
});

function takenAt(image: unknown): Date {
  const { Created: created, Metadata: { LastTagTime: tagged } = { LastTagTime: created } } =
    imageSchema.parse(image);
  return new Date(Math.max(Date.parse(created), Date.parse(tagged)));
}

function unlessUsedOrGone(error: unknown): undefined {
  const status = error instanceof Error && 'statusCode' in error ? error.statusCode : undefined;
  if (status !== 404 && status !== 409) throw error;
}

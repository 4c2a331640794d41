import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { isAbsolute, join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type Docker from 'dockerode';
import { z } from 'zod';
import { allEnded } from '../core/all-ended.ts';
import { HarnessError, messageOf, UsageError } from '../core/errors.ts';
import { imageName } from '../core/image-name.ts';
import type { Progress } from '../core/progress.ts';
import { sideBySide } from '../core/side-by-side.ts';
import { type PlannedBuild, planBuilds } from './build-plan.ts';
import { type BuildReport, reportBuilds } from './build-report.ts';
import { cgroupParent } from './cgroup-parent.ts';
import { findImage, type ImageRef } from './find-image.ts';
import { type EngineMessage, follow } from './follow.ts';
import { lastOfBuild } from './last-of-build.ts';
import { withPackageIndex } from './package-index.ts';
import { BUILD_SHARES } from './shares.ts';

export interface ImagesOptions {
  readonly docker: Docker;
  readonly base: ImageRef;
  /** The folder with one folder an image. */
  readonly folder: string;
  /** Which images are needed: names of folders in it, or paths of others. */
  readonly names: readonly string[];
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
}

/** Builds what is needed and not there yet, as many at a time as there are processors. Tags by name. */
export async function ensureImages(options: ImagesOptions): Promise<ReadonlyMap<string, string>> {
  const { docker, base, folder, names, progress } = options;
  const tags = new Map(names.map((name) => [name, imageTag(name, folder, base)]));
  const missing = await allEnded(
    [...tags].map(async ([name, tag]) => ((await inUse(docker, tag)) ? [] : [name])),
  );
  const planned = planBuilds(folder, missing.flat());
  if (planned.length > 1) {
    progress('fetching the index of packages');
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
  /** The base image, or what was made of it for these builds. */
  readonly on: ImageRef;
}

async function buildAll(planned: readonly PlannedBuild[], options: BuildOptions): Promise<void> {
  const { docker, base, folder, progress } = options;
  const report = reportBuilds(planned, progress);
  await sideBySide(availableParallelism(), planned, async ({ name }) => {
    const tag = imageTag(name, folder, base);
    report.begun(name);
    await build(name, tag, options, report);
    await removeOlder(name, tag, docker);
    report.done(name);
  });
}

/** Somebody's own image never takes the place of one of Blackstart's, whatever it is called. */
const repositoryOf = (name: string): string =>
  `${isAbsolute(name) ? 'blackstart-own' : 'blackstart'}/${imageName(name)}`;

/**
 * `blackstart/<name>:<hash>`: an unchanged folder on an unchanged base is never built again. The data that
 * clusters start from is made with the image, so that no cache of it can be out of date.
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

/** Through the engine's own API: testcontainers' builder keeps a failed build's output to itself. */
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
        buildargs: { BASE: on.tag },
        labels: { 'org.blackstart.image': imageName(name) },
        rm: true,
        forcerm: true,
        cpushares: BUILD_SHARES,
        ...(parent !== undefined && { cgroupparent: parent }),
      },
    );
    const onMessage = ({ stream: text }: EngineMessage) => {
      if (text === undefined) return;
      output.push(text);
      const step = text.match(/^Step (\d+\/\d+) : /)?.[1];
      if (step !== undefined) report.at(name, step);
    };
    await follow(docker, stream, { onMessage, signal });
  } catch (cause) {
    signal?.throwIfAborted();
    const last = lastOfBuild(output.join('')).join('\n    ');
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

/** Longer than a run takes from finding its images to making the last of its containers. */
const TAKEN_WITHIN_HOURS = 1;

/** Whether an image is there; the engine notes when a tag was given last, so that `removeOlder` knows of its use. */
async function inUse(docker: Docker, tag: string): Promise<boolean> {
  if ((await findImage(docker, tag)) === undefined) return false;
  const [repo = '', version = ''] = tag.split(':');
  await docker.getImage(tag).tag({ repo, tag: version });
  return true;
}

/**
 * Earlier states of the same folder. One that a container still uses is left, and so is one that was taken of late:
 * another checkout may be about to start it.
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

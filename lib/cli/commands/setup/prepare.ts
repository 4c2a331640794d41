import { existsSync, renameSync, rmSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { Command, Option } from 'commander';
import { messageOf, UsageError } from '../../../core/errors/errors.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { imagesOf } from '../../../model/scenario/topology.ts';
import { loadImages, saveImages } from '../../../platforms/docker/images/archive.ts';
import { builtInImages, IMAGES_FOLDER, RUNNER } from '../../../platforms/docker/images/built-in.ts';
import { officialBaseOf } from '../../../platforms/docker/images/distributions.ts';
import { buildRunner } from '../../../platforms/docker/images/runner.ts';
import { ensureDocker } from '../../../platforms/docker/setup/ensure-docker.ts';
import { reachOf } from '../../../platforms/docker/setup/preflight.ts';
import { setUp } from '../../../platforms/docker/setup/set-up.ts';
import { preparePlatform } from '../../../platforms/index.ts';
import { setUpFor } from '../../../run/preflight/set-up-docker.ts';
import { configured } from '../../../run/prepare-run.ts';
import { namedScenarios } from '../../../run/selection/from-arguments.ts';
import { choicesOf, type VersionFlags, withVersionOptions } from '../../options/versions.ts';
import { showActivity, showInterruptible } from '../../terminal/activity.ts';
import { commitOf } from '../../version.ts';

interface PrepareFlags extends VersionFlags {
  readonly runner?: string;
  readonly save?: string;
  readonly load?: string;
  readonly suites?: string;
  readonly json?: true;
}

/** `blackstart prepare`: does the set-up in advance that the first runs would otherwise do. */
export function prepareCommand(): Command {
  return withVersionOptions(new Command('prepare'))
    .argument(
      '[scenario...]',
      'build only the images of these scenarios, named as for `run` (default: all images)',
    )
    .option(
      '--runner <image>',
      'also build an image with Blackstart, Docker and those images, for --on kubernetes',
    )
    .option('--save <file>', 'also write those images into a file, for a machine without a network')
    .addOption(
      new Option('--load <file>', 'take the images from such a file, and build nothing').conflicts([
        'save',
        'runner',
        'version',
        'image',
      ]),
    )
    .option('--suites <folder>', 'look up scenario names in the TypeScript files of this folder')
    .option('--json', 'print the image tags as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (names: readonly string[], flags: PrepareFlags) => {
      const scenarios =
        names.length === 0
          ? undefined
          : (await namedScenarios(names, flags.suites)).map((one) =>
              configured(one, { versions: choicesOf(flags) }),
            );
      if (scenarios === undefined && (flags.version ?? flags.image) !== undefined) {
        throw new UsageError('prepare: expected a scenario for --version or --image, found none', {
          hint: 'For example blackstart prepare galera-kill --version 11.8.',
        });
      }
      const images =
        flags.load === undefined ? await prepare(scenarios, flags) : await load(flags.load);
      if (flags.json === true)
        return console.log(JSON.stringify({ images: Object.fromEntries(images) }, null, 2));
      for (const tag of images.values()) console.log(tag);
      const next =
        flags.save !== undefined
          ? `copy ${flags.save} to the other machine, and run blackstart prepare --load there`
          : flags.runner === undefined
            ? 'blackstart doctor, blackstart list'
            : `docker push ${flags.runner}`;
      console.log(`\nEverything is ready. Next: ${next}`);
    });
}

const EXAMPLES = `
Examples:
  blackstart prepare                     for example before a nightly run, or before working offline
  blackstart prepare galera-kill --runner registry.example.com/chaos/runner:1
                                         an image that runs this scenario in a pod (docs/guides/shards.md)
  blackstart prepare --save images.tar   then, on a machine without a network:
  blackstart prepare --load images.tar`;

async function load(path: string): Promise<ReadonlyMap<string, string>> {
  using activity = showActivity();
  const { docker } = await ensureDocker({ ...activity, env: process.env });
  activity.progress(`loading ${path}`);
  return new Map((await loadImages(docker, path)).map((tag) => [tag, tag]));
}

/** The file is replaced only when it is complete. */
async function saveTo(path: string, write: (partial: string) => Promise<void>): Promise<void> {
  const partial = `${path}.partial`;
  try {
    await write(partial);
    renameSync(partial, path);
  } catch (cause) {
    throw new UsageError(`--save: cannot write ${path}: ${messageOf(cause)}`, {
      hint: 'Name a file in a folder that has room for all images.',
      cause,
    });
  } finally {
    rmSync(partial, { force: true });
  }
}

/** Returns the tags by name. */
async function prepare(
  scenarios: readonly Scenario[] | undefined,
  { runner, save }: PrepareFlags,
): Promise<ReadonlyMap<string, string>> {
  using activity = showInterruptible();
  const surroundings = { ...activity, env: process.env };
  if (save !== undefined && !existsSync(dirname(resolve(save)))) {
    throw new UsageError(`--save: expected a file in a folder that exists, found ${save}`, {
      hint: 'Create the folder first.',
    });
  }
  const isElsewhere = (await reachOf((await ensureDocker(surroundings)).docker)) === 'elsewhere';
  if (scenarios !== undefined)
    await setUpFor(
      scenarios.map(({ topology }) => topology),
      surroundings,
    );
  const names =
    scenarios === undefined
      ? builtInImages()
      : ['machine', ...scenarios.flatMap(({ topology }) => imagesOf(topology))];
  const wanted = [...new Set([...names, ...(runner !== undefined || isElsewhere ? [RUNNER] : [])])];
  const ready = await setUp({
    ...surroundings,
    images: wanted,
    folder: IMAGES_FOLDER,
  });
  const { docker, base, images } = ready;
  const tags = new Map(images);
  // An image's tag depends on the digest of its base, so another host needs the base image too.
  for (const tag of wanted.flatMap((name) => officialBaseOf(name) ?? [])) tags.set(tag, tag);
  await using cleanUp = new AsyncDisposableStack();
  // The scenarios of one file share their platform plan, which is prepared only once.
  const byPlan = new Map(scenarios?.map(({ topology }) => [topology.platform, topology]));
  for (const topology of byPlan.values()) {
    const platform = await preparePlatform(topology, { ...surroundings, ...ready });
    const more = (save ?? runner) === undefined ? [] : await platform.tagsToSave?.(cleanUp);
    for (const tag of [...(platform.tags ?? []), ...(more ?? [])]) tags.set(tag, tag);
  }
  if (save !== undefined) {
    activity.progress(`writing ${save}`);
    await saveTo(save, (partial) => saveImages(docker, [base.tag, ...tags.values()], partial));
  }
  if (runner === undefined) return tags;
  const inside = [base.tag, ...[...tags].filter(([name]) => name !== RUNNER).map(([, tag]) => tag)];
  const from = tags.get(RUNNER) ?? '';
  await buildRunner({
    ...surroundings,
    docker,
    from,
    tag: runner,
    images: inside,
    commit: commitOf(packageFolder),
  });
  return tags.set(RUNNER, runner);
}

import { isAbsolute } from 'node:path';
import type { ComposePlan } from '../../../core/cluster/compose-plan.ts';
import { imageName, ownImageOf } from '../../../core/cluster/image-name.ts';
import { imagesOf, type Topology } from '../../../core/model/topology.ts';
import { buildsOf } from '../../../platforms/compose/project/builds.ts';
import { buildDigest } from '../../../platforms/compose/project/digests/build.ts';
import { filesBelow, filesDigest } from '../../../platforms/compose/project/digests/files.ts';
import { imageUsersOf, projectOf, unescaped } from '../../../platforms/compose/project/project.ts';
import { inspectImage } from '../../../platforms/docker/api/inspect-image.ts';
import { imageDigest } from '../../../platforms/docker/images/digest.ts';
import { pullImage } from '../../../platforms/docker/images/pull.ts';
import { ensureDocker } from '../../../platforms/docker/setup/ensure-docker.ts';

type Parts = Readonly<Record<string, string>>;

/** Resolves to a text that is equal for equal images. With `never`, an image that this host lacks is not pulled. */
export type IdentifyImage = (name: string, pull?: string | undefined) => Promise<string>;

/** The parts of a job for a Compose project's images. A built image is identified by its inputs, and is not built here. */
export async function projectImageParts(
  plan: Pick<ComposePlan, 'source' | 'project'>,
  identify: IdentifyImage,
): Promise<Parts> {
  const { builds, tags } = buildsOf(plan);
  const parts: Record<string, string> = {};
  for (const { name, wanted, foreign } of builds) {
    parts[`Dockerfile or build context of ${name}`] = buildDigest(wanted);
    for (const base of foreign) parts[`base image ${base}`] = await identify(base);
  }
  for (const [name, { image = '', pull_policy: pull }] of imageUsersOf(projectOf(plan))) {
    if (!tags.has(name))
      parts[`image ${unescaped(image)}`] ??= await identify(unescaped(image), pull);
  }
  return parts;
}

/** The same for the user's own images and image folders. Blackstart's version covers the built-in ones. */
export async function ownImageParts(topology: Topology, identify: IdentifyImage): Promise<Parts> {
  const parts: Record<string, string> = {};
  for (const image of imagesOf(topology)) {
    const own = ownImageOf(image);
    if (own !== undefined) parts[`image ${own}`] = await identify(own);
    else if (isAbsolute(image))
      parts[`image folder ${imageName(image)}`] = filesDigest(filesBelow(image));
  }
  return parts;
}

/** Identifies images by their contents. An image that cannot be pulled is reported by the run that needs it. */
export function dockerImages(): IdentifyImage {
  const surroundings = { env: process.env, progress: () => {} };
  const known = new Map<string, string>();
  const identify: IdentifyImage = async (name, pull) => {
    const { docker } = await ensureDocker(surroundings);
    if ((await inspectImage(docker, name)) === undefined && pull !== 'never')
      await pullImage(name, { ...surroundings, docker });
    const info = await inspectImage(docker, name);
    return info === undefined ? 'missing' : imageDigest(info);
  };
  return async (name, pull) => {
    const identity = known.get(name) ?? (await identify(name, pull));
    known.set(name, identity);
    return identity;
  };
}

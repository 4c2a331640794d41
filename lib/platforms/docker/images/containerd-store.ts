// Builds in the containerd image store, which is the default of Docker 29.
import type Docker from 'dockerode';
import { inspectImage } from '../api/inspect-image.ts';
import { statusOf } from '../api/refusals.ts';

/** Variables for a build. An attestation has the time of its build, so it gives even a cached image a new id. */
export const STABLE_IDS = { BUILDX_NO_DEFAULT_ATTESTATIONS: '1' } as const;

/** Whether a build has failed only because another one created its tag at that moment (moby/buildkit pull 6477). */
export const hasLostTagRace = (output: string): boolean =>
  /image "[^"]+": already exists/.test(output);

/**
 * Inspects a built image, and keeps it available by its id. From Docker 28.1, this store drops an image when the next
 * build takes its only tag, even if containers use it. So it gets its id as a second tag.
 */
export async function keepBuild(
  docker: Docker,
  tag: string,
): Promise<Docker.ImageInspectInfo | undefined> {
  const info = await inspectImage(docker, tag);
  // The classic store has no descriptors. It keeps the image without a tag, until `docker image prune`.
  if (info === undefined || !('Descriptor' in info)) return info;
  try {
    await docker.getImage(info.Id).tag({ repo: tag.replace(/:.*/, ''), tag: info.Id.slice(7, 19) });
    return info;
  } catch (error) {
    const isReplaced = statusOf(error) === 404 && (await inspectImage(docker, tag))?.Id !== info.Id;
    if (isReplaced) return keepBuild(docker, tag);
    throw error;
  }
}

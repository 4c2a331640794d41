import type Docker from 'dockerode';
import { z } from 'zod';
import { findImage } from './find.ts';

/** Longer than a run needs between finding its images and creating its last container. */
const TAKEN_WITHIN_HOURS = 1;

/**
 * Whether an image exists. It is tagged again, so that `removeOlder` sees the use in Docker's last
 * tag time.
 */
export async function inUse(docker: Docker, tag: string): Promise<boolean> {
  if ((await findImage(docker, tag)) === undefined) return false;
  const [repo = '', version = ''] = tag.split(':');
  await docker.getImage(tag).tag({ repo, tag: version });
  return true;
}

/**
 * Removes older images of the same folder. An image is kept if a container uses it, or if it was
 * used recently, because another checkout may be about to start it.
 */
export async function removeOlder(docker: Docker, tag: string): Promise<void> {
  if (!(await recordsUse(docker, tag))) return;
  const images = await docker.listImages({ filters: { reference: [tag.replace(/:.*/, '')] } });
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

/** Docker's containerd image store does not renew the last tag time, so there no image is known to be unused. */
async function recordsUse(docker: Docker, tag: string): Promise<boolean> {
  const tagTime = async () =>
    imageSchema.parse(await docker.getImage(tag).inspect()).Metadata?.LastTagTime;
  const before = await tagTime();
  await inUse(docker, tag);
  return (await tagTime()) !== before;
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

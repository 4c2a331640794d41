import type Docker from 'dockerode';
import { statusOf } from './refusals.ts';

/** Resolves to undefined if Docker has no such image. */
export const inspectImage = (
  docker: Docker,
  tag: string,
): Promise<Docker.ImageInspectInfo | undefined> =>
  docker
    .getImage(tag)
    .inspect()
    .catch((error: unknown) => {
      // 400 is the answer to a name that no image can have.
      if (statusOf(error) === 404 || statusOf(error) === 400) return undefined;
      throw error;
    });

import type Docker from 'dockerode';
import { imageDigest } from './digest.ts';

export interface ImageRef {
  readonly tag: string;
  /** Of its contents. It is the same on every engine. */
  readonly digest: string;
}

/** The image with this tag; undefined if Docker does not have it. */
export async function findImage(docker: Docker, tag: string): Promise<ImageRef | undefined> {
  try {
    return { tag, digest: imageDigest(await docker.getImage(tag).inspect()) };
  } catch (error) {
    if (error instanceof Error && 'statusCode' in error && error.statusCode === 404)
      return undefined;
    throw error;
  }
}

import type Docker from 'dockerode';
import { unlessGone } from '../api/refusals.ts';
import { imageDigest } from './digest.ts';

export interface ImageRef {
  readonly tag: string;
  /** Of its contents. It is the same on every engine. */
  readonly digest: string;
}

/** The image with this tag; undefined if Docker does not have it. */
export async function findImage(docker: Docker, tag: string): Promise<ImageRef | undefined> {
  const info = await docker.getImage(tag).inspect().catch(unlessGone);
  return info && { tag, digest: imageDigest(info) };
}

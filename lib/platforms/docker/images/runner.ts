import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type Docker from 'dockerode';
import type { Progress } from '../../../core/async/progress.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import { followProgress } from '../api/follow-progress.ts';
import { saveImages } from './archive.ts';
import { copyPackage } from './package-copy.ts';

export interface RunnerOptions {
  readonly docker: Docker;
  /** The image that was built from images/runner. */
  readonly from: string;
  readonly tag: string;
  /** The images that its own Docker gets at the start. */
  readonly images: readonly string[];
  readonly commit: string | undefined;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
}

/** Builds an image with this Blackstart and with images for its runs, so that every host runs exactly the same. */
export async function buildRunner({
  docker,
  from,
  tag,
  images,
  commit,
  progress,
  signal,
}: RunnerOptions): Promise<void> {
  const context = mkdtempSync(join(tmpdir(), 'blackstart-runner-'));
  try {
    progress(`building ${tag}`);
    const parts = [...(images.length === 0 ? [] : ['images.tar']), 'blackstart'];
    if (images.length > 0) await saveImages(docker, images, join(context, 'images.tar'));
    copyPackage(packageFolder, join(context, 'blackstart'), { commit });
    writeFileSync(
      join(context, 'Dockerfile'),
      [`FROM ${from}`, ...parts.map((part) => `COPY ${part} /opt/${part}`)].join('\n'),
    );
    const stream = await docker.buildImage(
      { context, src: ['Dockerfile', ...parts] },
      { t: tag, rm: true, forcerm: true },
    );
    await followProgress(docker, stream, { signal });
  } catch (cause) {
    signal?.throwIfAborted();
    throw new HarnessError('IMAGE', `the runner image ${tag} can't be built: ${messageOf(cause)}`, {
      hint: `Its name must be valid for Docker, and ${tmpdir()} needs room for a copy of its images.`,
      cause,
    });
  } finally {
    rmSync(context, { recursive: true, force: true });
  }
}

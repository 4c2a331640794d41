import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { type FollowOptions, followProgress } from '../api/follow-progress.ts';

export interface BuildFilesOptions extends FollowOptions {
  readonly tag: string;
  readonly buildArguments?: Readonly<Record<string, string>>;
}

/** Builds an image from a Dockerfile and other files that are given by name, without the builder's cache. */
export async function buildFromFiles(
  docker: Docker,
  files: Readonly<Record<string, string | Buffer>>,
  { tag, buildArguments = {}, ...following }: BuildFilesOptions,
): Promise<void> {
  using context = mkdtempDisposableSync(join(tmpdir(), 'blackstart-build-'));
  for (const [name, content] of Object.entries(files))
    writeFileSync(join(context.path, name), content, { mode: 0o755 });
  const stream = await docker.buildImage(
    { context: context.path, src: Object.keys(files) },
    { t: tag, buildargs: { ...buildArguments }, nocache: true, rm: true, forcerm: true },
  );
  await followProgress(docker, stream, following);
}

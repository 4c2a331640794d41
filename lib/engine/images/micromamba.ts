import { createHash } from 'node:crypto';
import { createReadStream, existsSync, readFileSync } from 'node:fs';
import { copyFile, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import type Docker from 'dockerode';
import type { Environment } from '../docker/endpoint.ts';
import { followProgress } from '../docker/follow-progress.ts';
import { runProgram } from '../host/run-program.ts';
import { findImage } from './find.ts';

/** The image of micromamba's makers. It has the program and the CA bundle at the paths below. */
export const MAKERS_IMAGE = 'mambaorg/micromamba:1.5.9';

const PROGRAM = '/bin/micromamba';
const CA_BUNDLE = '/etc/ssl/certs/ca-certificates.crt';
const REPOSITORY = 'blackstart/micromamba';

/**
 * The image from which a Dockerfile copies micromamba and a CA bundle, to install from conda-forge.
 * If this host has micromamba, they are the host's own: it may have no registry, or a private CA.
 */
export async function micromambaImage(docker: Docker, env: Environment): Promise<string> {
  const program = (env['PATH'] ?? '')
    .split(delimiter)
    .map((folder) => join(folder, 'micromamba'))
    .find(existsSync);
  const bundle = [env['SSL_CERT_FILE'] ?? '', CA_BUNDLE].find(existsSync);
  if (process.platform !== 'linux' || program === undefined || bundle === undefined) {
    return MAKERS_IMAGE;
  }
  const hash = createHash('sha256').update(readFileSync(program)).update(readFileSync(bundle));
  const tag = hash.digest('hex').slice(0, 12);
  if ((await findImage(docker, `${REPOSITORY}:${tag}`)) === undefined) {
    await importFiles(docker, tag, { [PROGRAM]: program, [CA_BUNDLE]: bundle });
  }
  return `${REPOSITORY}:${tag}`;
}

/** @param files the host's files, by their paths in the image */
async function importFiles(
  docker: Docker,
  tag: string,
  files: Readonly<Record<string, string>>,
): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'blackstart-micromamba-'));
  const [root, archive] = [join(folder, 'root'), join(folder, 'image.tar')];
  try {
    for (const [path, source] of Object.entries(files)) {
      await mkdir(dirname(join(root, path)), { recursive: true });
      await copyFile(source, join(root, path));
    }
    await runProgram('tar', ['-cf', archive, '-C', root, '.']);
    const imported = docker.importImage(createReadStream(archive), { repo: REPOSITORY, tag });
    await followProgress(docker, await imported, {});
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

import { createReadStream, existsSync, readdirSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type Docker from 'dockerode';
import type { Progress } from '../../../core/async/progress.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { loadExeca, runProgram } from '../../../core/run-program.ts';
import { withoutSecrets } from '../../../core/text/secrets.ts';
import type { Environment } from '../api/endpoint.ts';
import { followProgress } from '../api/output.ts';
import { aptInstall, hostMirror } from '../setup/apt.ts';
import { installerFacts, isDebian } from '../setup/ensure-docker.ts';
import { debianMirror, mirrorLogin } from './build-network.ts';

/** The replacement for the official image if no registry is reachable. It has the same packages. */
export const LOCAL_BASE = 'blackstart/base:debian-12';
const SUITE = 'bookworm';
const FOLDER = 'blackstart-base-';

/** Documentation and translations, which an image does not need. */
const leftOut = ['doc', 'info', 'lintian', 'locale', 'man'].map((name) => `/usr/share/${name}/*`);

/**
 * Also excludes them from later installs. As mmdebstrap options, they would start a filter per
 * package.
 */
const leaveOut = [
  `echo '${leftOut.map((path) => `path-exclude=${path}`).join('\n')}' > "$1/etc/dpkg/dpkg.cfg.d/left-out"`,
  `rm -rf ${leftOut.map((path) => `"$1"${path}`).join(' ')}`,
].join(' && ');

/** Each build gets the login of BLACKSTART_DEBIAN_MIRROR anew. */
const FORGET_LOGIN = `find "$1/etc/apt" -name '*.list' -exec sed -i -E 's#//[^/]*@#//#' {} +`;

export interface MakeBaseOptions {
  readonly docker: Docker;
  readonly env: Environment;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
  /** Why it has to be built. */
  readonly because: string;
}

/** Builds a Debian 12 image from the host's own mirror. This needs root on Debian. */
export async function makeBase(options: MakeBaseOptions): Promise<void> {
  const { docker, env, progress, signal, because } = options;
  if (process.getuid?.() !== 0 || !isDebian()) {
    throw new HarnessError('BASE_IMAGE', because, {
      hint: 'Give Docker access to a registry, or set BLACKSTART_BASE_IMAGE to an image that it has. (As root on Debian or Ubuntu, Blackstart builds one with mmdebstrap.)',
    });
  }
  if (!existsSync('/usr/bin/mmdebstrap')) {
    if (installerFacts(env).permission === 'no') {
      throw new HarnessError('BASE_IMAGE', because, {
        hint: 'Install mmdebstrap and debian-archive-keyring, so that Blackstart can build the image. BLACKSTART_INSTALL_ENGINE=0 forbids it to install them.',
      });
    }
    await aptInstall(
      ['mmdebstrap', 'debian-archive-keyring'],
      'no registry is reachable',
      progress,
    );
  }
  signal?.throwIfAborted();
  const mirror = debianMirror(env) ?? hostMirror();
  const folder = await mkdtemp(join(tmpdir(), `${FOLDER}${process.pid}-`));
  const activity = `no registry is reachable: building a Debian 12 base image from ${withoutSecrets(mirror).text}`;
  progress(activity);
  try {
    await inMemory(folder);
    const file = join(folder, 'base.tar');
    const hooks = mirrorLogin(env) === undefined ? [] : [`--customize-hook=${FORGET_LOGIN}`];
    const { execa } = loadExeca();
    const making = execa('mmdebstrap', [...hooks, ...argumentsFor(mirror, file)], {
      env: { TMPDIR: folder },
      ...(signal === undefined ? {} : { cancelSignal: signal }),
    });
    making.stderr.on('data', (words: Buffer) => {
      const step = /^I: (.*)$/m.exec(words.toString())?.[1];
      if (step !== undefined) progress(activity, step);
    });
    await making;
    progress('importing the base image');
    const [repo, tag] = LOCAL_BASE.split(':');
    const imported = docker.importImage(createReadStream(file), { repo, tag });
    await followProgress(docker, await imported, { signal });
  } catch (cause) {
    signal?.throwIfAborted();
    throw new HarnessError(
      'BASE_IMAGE',
      `mmdebstrap could not build a base image from ${mirror}: ${messageOf(cause)}`,
      {
        hint: 'Check that the mirror in /etc/apt can be reached, or set BLACKSTART_BASE_IMAGE.',
        cause,
      },
    );
  } finally {
    await removeFolder(folder);
  }
}

const argumentsFor = (mirror: string, file: string): readonly string[] => [
  '--mode=root',
  '--variant=minbase',
  '--format=tar',
  '--dpkgopt=force-unsafe-io',
  '--aptopt=Acquire::Languages "none"',
  `--customize-hook=${leaveOut}`,
  SUITE,
  file,
  `deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${mirror} ${SUITE} main`,
];

/**
 * Mounts a tmpfs, because dpkg flushes its database after every step. If the mount fails, the build
 * is only slower.
 */
async function inMemory(folder: string): Promise<void> {
  const options = ['-t', 'tmpfs', '-o', 'size=1g,mode=755', 'blackstart-base', folder];
  await runProgram('mount', options, { reject: false });
}

/** Removes the folders left by builds whose process was killed. */
export async function removeAbandonedBases(): Promise<void> {
  const abandoned = readdirSync(tmpdir()).filter((name) => {
    const pid = name.startsWith(FOLDER) ? name.slice(FOLDER.length).split('-')[0] : undefined;
    return pid !== undefined && !existsSync(`/proc/${pid}`);
  });
  for (const name of abandoned) await removeFolder(join(tmpdir(), name));
}

async function removeFolder(folder: string): Promise<void> {
  await runProgram('umount', ['--lazy', folder], { reject: false });
  await rm(folder, { recursive: true, force: true });
}

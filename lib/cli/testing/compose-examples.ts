import { existsSync, mkdirSync, renameSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { silent } from '../../core/async/progress.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { runProgram } from '../../core/run-program.ts';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { findCompose } from '../../platforms/compose/project/program.ts';
import { helperRun } from '../../platforms/docker/api/labels.ts';
import { IMAGES_FOLDER, RUNNER } from '../../platforms/docker/images/built-in.ts';
import { type Ready, setUp } from '../../platforms/docker/setup/set-up.ts';
import { setUpFor } from '../../run/preflight/set-up-docker.ts';
import { changedExample } from './example-repository.ts';
import { runInProcess } from './run-in-process.ts';

export const EXAMPLES = join(packageFolder, 'examples', 'compose');

/**
 * Sets up Docker, the base image of the examples, and Compose. Debian 12 has only Compose 1, so a host
 * without a later one gets the program of the runner image.
 */
export async function setUpCompose(): Promise<Ready> {
  const ready = await setUpFor([], { env: process.env, progress: silent });
  process.env['BLACKSTART_BASE_IMAGE'] = ready.base.tag;
  if (findCompose() !== undefined) return ready;
  const program = join(homedir(), '.cache', 'blackstart', 'compose', 'bin', 'docker-compose');
  if (!existsSync(program)) await copyComposeTo(program);
  process.env['PATH'] = `${dirname(program)}${delimiter}${process.env['PATH']}`;
  if (findCompose() !== undefined) return ready;
  throw new Error(`${program} does not run on this host; install Docker Compose 2.20 or later`);
}

async function copyComposeTo(program: string): Promise<void> {
  const surroundings = { env: process.env, progress: console.error };
  const { docker, images } = await setUp({
    ...surroundings,
    images: [RUNNER],
    folder: IMAGES_FOLDER,
  });
  const container = await docker.createContainer({
    Image: images.get(RUNNER),
    Cmd: ['true'],
    Labels: helperRun('compose').labels,
  });
  const partial = `${program}.${process.pid}`;
  try {
    mkdirSync(dirname(program), { recursive: true });
    await runProgram('docker', [
      'cp',
      '--follow-link',
      `${container.id}:/opt/tools/bin/docker-compose`,
      partial,
    ]);
    renameSync(partial, program);
  } finally {
    await container.remove({ v: true });
  }
}

/** The result of a gate, with the reason for its verdict. */
interface GateOutcome {
  readonly verdict: string;
  readonly because: string;
}

/** Commits an example to a new repository, applies one of its changes, and gates the work tree. */
export async function gateExample(
  name: string,
  change: 'harmful' | 'harmless',
  ...argv: readonly string[]
): Promise<GateOutcome> {
  return gateIn(await changedExample(EXAMPLES, name, change), ...argv);
}

/** Gates a work tree against its last commit. */
export async function gateIn(cwd: string, ...argv: readonly string[]): Promise<GateOutcome> {
  const env = { XDG_CACHE_HOME: temporaryFolder() };
  const { stdout, stderr } = await runInProcess(['gate', '--baseline', 'HEAD', '--json', ...argv], {
    cwd,
    env,
  });
  const { verdict = 'none', because = stderr }: Partial<GateOutcome> = JSON.parse(stdout || '{}');
  return { verdict, because };
}

/** A gate on two clusters, on a slow host. */
export const GATE_WITHIN = { timeout: 30 * 60_000 };

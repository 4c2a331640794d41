import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import { runProgram } from '../core/run-program.ts';
import { connectDocker } from '../platforms/docker/api/client.ts';
import { resolveEndpoint } from '../platforms/docker/api/endpoint.ts';
import { clusters } from '../tools/by-hand/clusters.ts';
import { EXAMPLES, setUpCompose } from './testing/compose-examples.ts';
import { commandsOf, firstMissingText, type PageCommand } from './testing/executable-page.ts';
import { leftBehind } from './testing/left-behind.ts';
import { spawnBlackstart } from './testing/spawn-blackstart.ts';

/** The slowest command is the gate. */
const COMMAND_WITHIN_MS = 900_000;
const TUTORIAL_WITHIN_MS = 1_500_000;

/** The original environment, saved because connecting to Docker sets DOCKER_HOST. */
const given = { ...process.env };
const scratch = mkdtempSync(join(tmpdir(), 'bs-'));
const stateIn = (folder: string) => ({ XDG_STATE_HOME: join(folder, '..', 'state') });
const AUTHOR = {
  GIT_AUTHOR_NAME: 'A reader',
  GIT_COMMITTER_NAME: 'A reader',
  EMAIL: 'reader@example.com',
};

/** An empty folder of a user, who has the command in `PATH`. */
function emptyFolder(name: string): string {
  const folder = join(scratch, name, 'project');
  for (const one of [folder, programsIn(folder)]) mkdirSync(one, { recursive: true });
  symlinkSync(join(packageFolder, 'bin', 'blackstart.js'), join(programsIn(folder), 'blackstart'));
  return folder;
}

const programsIn = (folder: string): string => join(folder, '..', 'bin');

afterAll(async () => {
  // Leave no daemon running, even after a failed test.
  for (const name of readdirSync(scratch)) {
    const env = stateIn(join(scratch, name, 'project'));
    for (const cluster of clusters(env)) {
      await spawnBlackstart(['down', '--name', cluster.name], env).ended;
    }
  }
  rmSync(scratch, { recursive: true });
  expect(await leftBehind(connectDocker(resolveEndpoint(given)))).toEqual([]);
});

/** Runs a command in a shell. If it hangs, its whole process group is killed. */
async function runInShell({ text }: PageCommand, folder: string) {
  const child = execa('bash', ['-c', text], {
    cwd: folder,
    env: {
      ...given,
      ...stateIn(folder),
      ...AUTHOR,
      NO_COLOR: '1',
      PATH: `${programsIn(folder)}:${given['PATH']}`,
    },
    stdin: 'ignore',
    detached: true,
    reject: false,
    extendEnv: false,
    all: true,
    stripFinalNewline: false,
  });
  const hanging = setTimeout(() => process.kill(-(child.pid ?? 0), 'SIGKILL'), COMMAND_WITHIN_MS);
  const { exitCode, all } = await child.finally(() => clearTimeout(hanging));
  return { code: exitCode, output: all };
}

/** Runs the commands of a page, and checks their output. */
async function follow(page: string, folder: string): Promise<void> {
  const commands = commandsOf(readFileSync(join(packageFolder, page), 'utf8'));
  expect(commands.length).toBeGreaterThan(2);
  for (const command of commands) {
    const { code, output } = await runInShell(command, folder);
    const where = `${page}:${command.line}: ${command.text}\n${output}`;
    expect(code, where).toBe(command.exitCode);
    expect(firstMissingText(command.outputs, output), where).toBeUndefined();
  }
}

describe('the tutorials, in one folder', { timeout: TUTORIAL_WITHIN_MS }, () => {
  const folder = emptyFolder('shop');

  beforeAll(async () => {
    const { base } = await setUpCompose();
    // It replaces redis:7, so that the test needs no registry.
    const image = 'blackstart-build:tutorial';
    const context = join(EXAMPLES, 'images', 'redis');
    const build = ['build', '--build-arg', `BASE=${base.tag}`, '--tag', image, context];
    await runProgram('docker', build);
    Object.assign(given, { REDIS_IMAGE: image, PATH: process.env['PATH'] });
  }, TUTORIAL_WITHIN_MS);

  test.for([
    'docs/start/first-run.md',
    'docs/start/first-gate.md',
    'docs/start/pipeline.md',
    'docs/start/write-a-scenario.md',
    'docs/start/reproduce-an-incident.md',
  ])('%s works as written', (page) => follow(page, folder));
});

test('the example of a gate of files works as written', { timeout: TUTORIAL_WITHIN_MS }, () =>
  follow('docs/guides/gate-configuration.md', emptyFolder('files')),
);

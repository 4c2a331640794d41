import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { clusters } from '../by-hand/clusters.ts';
import { monotonicClock } from '../core/async/clock.ts';
import { packageFolder } from '../core/package-folder.ts';
import { connectDocker } from '../engine/docker/client.ts';
import { resolveEndpoint } from '../engine/docker/endpoint.ts';
import { firstMissingText, type PageCommand, sectionsOf } from './testing/executable-page.ts';
import { leftBehind } from './testing/left-behind.ts';
import { spawnBlackstart } from './testing/spawn-blackstart.ts';

/** The expected copies of the files that the page's commands create. */
const KEPT = join(packageFolder, 'docs', 'incidents');
const page = readFileSync(`${KEPT}.md`, 'utf8');

/** The slowest command is `down` for a cluster that does not recover. */
const COMMAND_WITHIN_MS = 240_000;
const SECTION_WITHIN_MS = 900_000;

/** The original environment, saved because connecting to Docker sets DOCKER_HOST. */
const given = { ...process.env };
const scratch = mkdtempSync(join(tmpdir(), 'bs-'));
const stateIn = (folder: string) => ({ XDG_STATE_HOME: join(folder, '.state') });

/** A user's folder that contains only what npm installs. */
function emptyFolder(name: string): string {
  const folder = join(scratch, name);
  const programs = join(folder, 'node_modules', '.bin');
  mkdirSync(programs, { recursive: true });
  symlinkSync(join(packageFolder, 'bin', 'blackstart.js'), join(programs, 'blackstart'));
  return folder;
}

afterAll(async () => {
  // Leave no daemon running, even after a failed test.
  for (const name of readdirSync(scratch)) {
    const env = stateIn(join(scratch, name));
    for (const cluster of clusters(env)) {
      await spawnBlackstart(['down', '--name', cluster.name], env).ended;
    }
  }
  rmSync(scratch, { recursive: true });
  expect(await leftBehind(connectDocker(resolveEndpoint(given)))).toEqual([]);
});

/** Runs a command in a shell. If it hangs, its whole process group is killed. */
async function runInShell({ text }: PageCommand, folder: string) {
  const child = spawn('bash', ['-c', text], {
    cwd: folder,
    // npx must not download anything.
    env: { ...given, ...stateIn(folder), NO_COLOR: '1', npm_config_offline: 'true' },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
  });
  const said: string[] = [];
  child.stdout.on('data', (words) => said.push(String(words)));
  child.stderr.on('data', (words) => said.push(String(words)));
  const hanging = setTimeout(() => process.kill(-(child.pid ?? 0), 'SIGKILL'), COMMAND_WITHIN_MS);
  const [code] = await once(child, 'close').finally(() => clearTimeout(hanging));
  return { code, output: said.join('') };
}

/** The files in a folder, except reports and captures, which differ between runs. */
const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /^([^/]+\.yaml|(ours|cured)\/.+\/.+)$/.test(path))
    .toSorted();

const sections = sectionsOf(page);

// Two at a time: the one that freezes a broker mostly waits.
test.concurrent.each(sections.map((section) => [section.title, section] as const))(
  '%s',
  async (title, { commands }) => {
    const folder = emptyFolder(title.replaceAll(/\W+/g, '-').slice(0, 20));
    for (const command of commands) {
      const startedAt = monotonicClock.now();
      const { code, output } = await runInShell(command, folder);
      const tookMs = Math.round(monotonicClock.now() - startedAt);
      console.error(`${title}: ${command.text.split('\n')[0]} (${tookMs} ms)`);
      const where = `docs/incidents.md:${command.line}: ${command.text}\n${output}`;
      expect(code, where).toBe(command.exitCode);
      expect(firstMissingText(command.promises, output), where).toBeUndefined();
    }
    const made = filesIn(folder);
    expect(made.filter((path) => path.endsWith('.yaml'))).toHaveLength(1);
    for (const path of made) {
      expect(readFileSync(join(folder, path), 'utf8'), path).toBe(
        readFileSync(join(KEPT, path), 'utf8'),
      );
    }
  },
  SECTION_WITHIN_MS,
);

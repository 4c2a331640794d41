import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { EXAMPLES, setUpCompose } from './testing/compose-examples.ts';
import { commandsOf } from './testing/executable-page.ts';
import {
  GIT,
  inShell,
  outputOf,
  publishRepository,
  userWithNpm,
  type Variables,
} from './testing/user-project.ts';

const readme = readFileSync(join(packageFolder, 'README.md'), 'utf8');
const [firstScreen = ''] = readme.split('[![');
const home = mkdtempSync(join(tmpdir(), 'blackstart-readme-'));
let env: Variables;

const commandsIn = (page: string, start: string): readonly string[] =>
  commandsOf(page)
    .map(({ text }) => text)
    .filter((text) => text.startsWith(start));

beforeAll(async () => {
  const { base } = await setUpCompose();
  env = {
    ...userWithNpm(11, join(home, 'prefix')),
    BLACKSTART_BASE_IMAGE: base.tag,
    XDG_CACHE_HOME: join(home, 'cache'),
  };
  publishRepository(join(home, 'checkout'));
  const installation = commandsIn(firstScreen, 'npm install');
  expect(installation).toHaveLength(1);
  outputOf(join(home, 'checkout'), installation.join('\n'), env);
  expect(outputOf(home, 'command -v blackstart', env)).toContain(home);
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

test('after the README’s installation, its scenario passes in an empty folder', () => {
  const [, file = '', command = '', scenario = ''] =
    /as `(\S+)`, and run it with `(.*?)`.*?```yaml\n(.*?)```/s.exec(readme) ?? [];
  expect(outputOf(temporaryFolder({ [file]: scenario }), command, env)).toMatch(
    /pass: all \d+ assertions/,
  );
});

test('its commands take a Compose project to a verdict', { timeout: 1_500_000 }, () => {
  const top = temporaryFolder();
  const cwd = join(top, 'redis');
  cpSync(EXAMPLES, top, { recursive: true });
  rmSync(join(cwd, 'blackstart.yaml'));
  const run = (command: string): string => outputOf(cwd, command, env);
  const [init = '', runAll = '', gate = '', ...more] = commandsIn(firstScreen, 'blackstart');
  expect(more).toEqual([]);
  expect(run(init)).toContain('wrote blackstart.yaml');
  const { status, output } = inShell(cwd, runAll, env);
  expect(output).toMatch(/pass: .*\n.*\(blackout,/);
  expect(status, output).toBe(0);

  outputOf(
    top,
    `git init -q && git add . && ${GIT} commit -qm today && git update-ref refs/remotes/origin/main HEAD`,
  );
  expect(run(gate)).toMatch(/\bpass\b/);
});

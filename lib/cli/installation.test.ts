import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { installedFrom, shareableUrl } from './installed-from.ts';
import { GIT, inShell, outputOf } from './testing/user-project.ts';

/** Without --no, npx downloads a missing package. Blackstart's name in the registry is not its own. */
const DOWNLOADS =
  /(?<!\/)\b(?:npx|npm exec) (?!--no ).*|"npx"|\bnpm (?:install|i|add|update)(?: -\S+)* (?:blackstart(?![\w-])|\$\{).*/g;

test('no text suggests a command that could download an unrelated package', () => {
  const files = globSync(
    [
      '*.{md,yml}',
      'reports/sample/*.{md,html}',
      '{bin,docs,examples,fixtures,lib,suites}/**/*.{md,yml,yaml,json,js,ts}',
    ],
    { cwd: packageFolder, exclude: ['**/*.test.ts', 'fixtures/released/**'] },
  );
  expect(files).toContain('docs/reference/installation.md');
  const found = files.flatMap((file) =>
    (readFileSync(join(packageFolder, file), 'utf8').match(DOWNLOADS) ?? []).map(
      (line) => `${file}: ${line}`,
    ),
  );
  expect(found).toEqual([]);
});

test.for([
  'npx blackstart init',
  '`npx node`',
  '"command": "npx"',
  'npm install --global blackstart',
])('that check finds %s', (text) => expect(text.match(DOWNLOADS)).toHaveLength(1));

const BLACKSTART = `"${process.execPath}" "${packageFolder}/bin/blackstart.js"`;
/** Keeps the command from installing this checkout's dependencies again. */
const env = { VITEST: 'true', DOCKER_HOST: 'unix:///nonexistent/docker.sock' };

test('npm start says how to get the command, unless it is in PATH', () => {
  const start = (programs: string): string =>
    inShell(programs, `PATH=$PWD npm_lifecycle_event=start ${BLACKSTART} --version`, env).output;
  expect(start(temporaryFolder())).toContain('`npm install --global .`');
  expect(start(temporaryFolder({ blackstart: '' }))).toMatch(/^\d\S+\n$/);
});

test('a user’s file imports the running Blackstart without an npm project', () => {
  const cwd = temporaryFolder({
    'blackstart.config.ts': "import { seconds } from 'blackstart';\nconsole.log(seconds(2));\n",
  });
  expect(inShell(cwd, `${BLACKSTART} --version`, env).output).toMatch(/^2000\n.*\n$/);
});

test.for([
  ['https://me:secret@example.org/a.git#1', 'git+https://example.org/a.git#1'],
  ['git+https://secret@example.org:8443/a?token=secret#1', 'git+https://example.org:8443/a#1'],
  ['git@example.org:team/a.git#1', 'git+ssh://git@example.org/team/a.git#1'],
  ['git+ssh://git:secret@example.org:22/a#1', 'git+ssh://git@example.org:22/a#1'],
  ['git://example.org/a#1', 'git://example.org/a#1'],
  ['git+file:///home/me/a#1', undefined],
  ['/home/me/a#1', undefined],
  ['C:/me/a#1', undefined],
] as const)('a pipeline gets the source %s as %s', ([remote, url]) => {
  expect(shareableUrl(remote)).toBe(url);
});

test('a checkout is a source only once its commit is pushed', () => {
  const cwd = temporaryFolder();
  outputOf(
    cwd,
    `git init -q && ${GIT} commit -qm a --allow-empty && git remote add origin https://secret@git.invalid/a`,
  );
  expect(installedFrom(cwd)).toBeUndefined();
  const commit = outputOf(
    cwd,
    'git update-ref refs/remotes/origin/main HEAD && git rev-parse HEAD',
  );
  expect(installedFrom(cwd)).toBe(`git+https://git.invalid/a#${commit.trim()}`);
});

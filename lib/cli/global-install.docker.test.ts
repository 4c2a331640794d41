import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { installedFrom } from './installed-from.ts';
import { citedPages } from './testing/cited-pages.ts';
import {
  GIT_URL,
  inShell,
  outputOf,
  publishRepository,
  userWithNpm,
  type Variables,
} from './testing/user-project.ts';

const home = mkdtempSync(join(tmpdir(), 'blackstart-global-'));
let published: ReturnType<typeof publishRepository>;

beforeAll(() => {
  published = publishRepository(join(home, 'repository'));
  outputOf(home, `git clone ${GIT_URL} packed && cd packed && npm run package`, published.env);
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

/** The command for a source in the table of docs/install.md. */
function documented(source: string): string {
  const page = readFileSync(join(packageFolder, 'docs', 'install.md'), 'utf8');
  const [, command = 'false'] =
    new RegExp(`^\\| ${source}.* \\| \`(.*)\` \\|$`, 'm').exec(page) ?? [];
  return command.replace('<URL of this repository>', GIT_URL);
}

describe.for([11, 12])('with npm %i, the command works outside an npm project', (major) => {
  test.for([
    ['a checkout', `git clone ${GIT_URL} .`],
    ['the tarball', `cp ${home}/packed/*.tgz .`],
    ['a git URL', ''],
  ] as const)('from %s', { timeout: 900_000 }, ([source, before]) => {
    const prefix = temporaryFolder();
    const env: Variables = { ...published.env, ...userWithNpm(major, prefix) };
    outputOf(temporaryFolder(), `${before}\n${documented(source)}`, env);

    const cwd = temporaryFolder();
    expect(outputOf(cwd, 'blackstart --version', env)).toContain(
      `(commit ${published.commit.slice(0, 12)})`,
    );
    const { output } = inShell(cwd, 'blackstart run none.yaml --dry-run', env);
    const [, installed = 'none'] = /next: (\S+)\/docs\/scenarios\.md/.exec(output) ?? [];
    expect(
      citedPages().filter((page) => !existsSync(join(installed, page))),
      output,
    ).toEqual([]);
    expect(installedFrom(installed)).toBe(`git+${GIT_URL}#${published.commit}`);

    // Its files import 'blackstart'.
    cpSync(join(packageFolder, 'examples', 'etcd'), cwd, { recursive: true });
    expect(outputOf(cwd, 'blackstart run --dry-run --suites . etcd-kill', env)).toContain(
      'etcd-1, etcd-2, etcd-3',
    );
  });
});

test('npm 11 cannot install a git URL directly, and the error has the command that works', () => {
  const env = { ...published.env, ...userWithNpm(11, temporaryFolder()) };
  const { status, output } = inShell(home, `npm install --global git+${GIT_URL}`, env);
  expect(output.replace('<the same URL>', `git+${GIT_URL}`)).toContain(documented('a git URL'));
  expect(status).not.toBe(0);
});

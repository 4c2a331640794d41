import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { installedFrom } from './installed-from.ts';
import { citedPages } from './testing/cited-pages.ts';
import {
  GIT_URL,
  inShell,
  outputOf,
  publishRepository,
  userEnv,
  userWithNpm,
  type Variables,
} from './testing/user-project.ts';

const home = mkdtempSync(join(tmpdir(), 'blackstart-global-'));
const checkout = join(home, 'checkout');
let published: ReturnType<typeof publishRepository>;

beforeAll(() => {
  published = publishRepository(join(home, 'repository'));
  outputOf(home, `git clone ${GIT_URL} checkout && cd checkout && npm run package`, published.env);
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

const page = (name: string): string => readFileSync(join(packageFolder, 'docs', name), 'utf8');

/** The command for a source in the table of docs/reference/installation.md. */
function documented(source: string, url: string = GIT_URL): string {
  const [, command = 'false'] =
    new RegExp(`^\\| ${source}.* \\| \`(.*)\` \\|$`, 'm').exec(page('reference/installation.md')) ??
    [];
  return command.replace('$URL', url);
}

const newUser = (npm: number): Variables => ({
  ...published.env,
  ...userWithNpm(npm, temporaryFolder()),
});

/** The command works outside an npm project. Its pipelines would install from `url`. */
function expectToWork(env: Variables, url: string | undefined): void {
  const cwd = temporaryFolder();
  expect(outputOf(cwd, 'blackstart --version', env)).toContain(
    `(commit ${published.commit.slice(0, 12)})`,
  );
  const { output } = inShell(cwd, 'blackstart run none.yaml --dry-run', env);
  const [, installed = 'none'] = /next: (\S+)\/docs\/guides\/scenarios\.md/.exec(output) ?? [];
  expect(
    citedPages().filter((cited) => !existsSync(join(installed, cited))),
    output,
  ).toEqual([]);
  expect(installedFrom(installed)).toBe(url && `git+${url}#${published.commit}`);

  // Its files import 'blackstart'.
  cpSync(join(packageFolder, 'examples', 'etcd'), cwd, { recursive: true });
  expect(outputOf(cwd, 'blackstart run --dry-run --suites . etcd-kill', env)).toContain(
    'etcd-1, etcd-2, etcd-3',
  );
}

// readme.page.test.ts installs a checkout that has no dependencies yet.
test.for([11, 12])('npm %i installs the command from a checkout', (npm) => {
  const env = newUser(npm);
  outputOf(checkout, documented('a checkout'), env);
  expectToWork(env, GIT_URL);
});

// The command for a git URL also installs a tarball, so one npm is enough here.
test('npm installs it from the tarball, and the snippet of docs/guides/mcp.md starts its server', async () => {
  const env = { ...userEnv, ...newUser(11) };
  outputOf(checkout, documented('the tarball'), env);
  expectToWork(env, GIT_URL);

  const [, snippet = ''] = /```json\n(.*?)```/s.exec(page('guides/mcp.md')) ?? [];
  const { command, args } = JSON.parse(snippet).mcpServers.blackstart;
  const client = new Client({ name: 'test', version: '1' });
  onTestFinished(() => client.close());
  await client.connect(new StdioClientTransport({ command, args, env, cwd: home }));
  const { content } = await client.callTool({ name: 'list', arguments: {} });
  expect(JSON.stringify(content)).toContain('galera-kill');
});

test.for([
  { npm: 11, kind: 'local', url: pathToFileURL(join(home, 'repository')).href, stored: undefined },
  { npm: 12, kind: 'remote', url: GIT_URL, stored: GIT_URL },
])(
  'npm $npm installs it from a $kind git URL, with the files of the tarball',
  { timeout: 900_000 },
  ({ npm, url, stored }) => {
    const [env, cwd] = [newUser(npm), temporaryFolder()];
    outputOf(cwd, documented('a git URL', url), env);
    expectToWork(env, stored);

    outputOf(cwd, `tar xf *.tgz && mv package from-git && tar xf ${checkout}/*.tgz`);
    // git also compares the modes. Only the stored URL may differ.
    expect(inShell(cwd, 'git diff --no-index --name-only from-git package').output).toBe(
      stored === undefined ? 'package/package.json\n' : '',
    );
  },
);

test('npm 11 cannot install a git URL directly, and the error has the command that works', () => {
  const { status, output } = inShell(home, `npm install --global git+${GIT_URL}`, newUser(11));
  expect(output.replace('<the same URL>', `git+${GIT_URL}`)).toContain(documented('a git URL'));
  expect(status).not.toBe(0);
});

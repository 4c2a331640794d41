import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import { USERS_PACKAGE } from '../core/pages.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { citedPages } from './testing/cited-pages.ts';
import { runInProcess } from './testing/run-in-process.ts';

// global-install.docker.test.ts looks for them in the installed package.
test('every page that the code cites exists', () => {
  const pages = citedPages();
  expect(pages).toContain('docs/guides/compose.md');
  expect(pages.filter((page) => !existsSync(join(packageFolder, page)))).toEqual([]);
});

test.for([
  'run none.yaml --dry-run',
  'run none.yaml --dry-run --json',
  '--help',
  'scenario --help',
  'run --help',
])('in a user’s folder, `%s` cites pages by paths that exist', async (line) => {
  const { stdout, stderr } = await runInProcess(line.split(' '), { cwd: temporaryFolder() });
  expect(stdout + stderr).toContain(`${packageFolder}/docs/`);
  expect(stdout + stderr).not.toMatch(/(?<!\/)docs\//);
});

test('a copy beside Docker cites the pages on the user’s host', async () => {
  const { stderr } = await runInProcess(['run', 'none.yaml', '--dry-run'], {
    cwd: temporaryFolder(),
    env: { [USERS_PACKAGE]: '/Users/me/blackstart' },
  });
  expect(stderr).toContain('next: /Users/me/blackstart/docs/guides/scenarios.md ');
});

test('any printed line gets the full path of a page, but the user’s own paths stay', () => {
  const own =
    'docs/guides/gate-configuration.md docs/mine.yml a/docs/guides/hosts.md docs/guides/hosts.md.old docs/ci/a.yml fixtures/a';
  const program = `import { filterConsoleOutput } from '${import.meta.resolve('./terminal/printable.ts')}';
    filterConsoleOutput();
    console.log('${own} (docs/guides/hosts.md#company-networks).');`;
  const output = execaSync(process.execPath, ['--input-type=module', '-e', program], {
    cwd: temporaryFolder({ 'docs/guides/gate-configuration.md': '' }),
  }).stdout;
  expect(output).toBe(`${own} (${packageFolder}/docs/guides/hosts.md#company-networks).`);
});

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../../core/package-folder.ts';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { commandsPage } from './commands-page.ts';

test('docs/reference/commands.md has the help of every visible command', async () => {
  const page = await commandsPage();
  expect(page).toContain('\n### load start\n');
  expect(page).not.toMatch(/^## (?:trial|keeper|help)$/m);
  await expect(page).toMatchFileSnapshot(join(packageFolder, 'docs/reference/commands.md'));
});

test('the page is the same in another folder and in a narrow terminal', async () => {
  const page = await commandsPage();
  const cwd = process.cwd();
  const { columns, isTTY } = process.stdout;
  onTestFinished(() => {
    process.chdir(cwd);
    Object.assign(process.stdout, { columns, isTTY });
  });
  process.chdir(temporaryFolder());
  Object.assign(process.stdout, { columns: 50, isTTY: true });
  expect(await commandsPage()).toBe(page);
  expect(page).not.toContain(`${packageFolder}/`);
});

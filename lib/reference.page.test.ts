import { globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packageFolder } from './core/package-folder.ts';

test('npm run reference writes the pages of all three entry points', { timeout: 300_000 }, async ({
  onTestFinished,
}) => {
  const out = mkdtempSync(join(tmpdir(), 'blackstart-reference-'));
  onTestFinished(() => rmSync(out, { recursive: true }));
  // Without the script before it, which may replace node_modules under the running tests.
  await execa('npm', ['run', '--ignore-scripts', 'reference', '--', '--out', out], {
    cwd: packageFolder,
  });
  expect(globSync('*/*.html', { cwd: out })).toEqual(
    expect.arrayContaining([
      'functions/blackstart.runScenario.html',
      'types/blackstart.Assertion.html',
      'interfaces/blackstart_vitest.BlackstartMatchers.html',
      'classes/blackstart_vitest-reporter.BlackstartReporter.html',
    ]),
  );
});

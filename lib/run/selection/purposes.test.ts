import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readExpectedResults } from '../../../suites/support/scenario-test.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { EXPECTED_FAILURES } from './purposes.ts';
import { loadScenarios } from './suites.ts';

test('the scenarios that are marked as expected to fail are those whose tests require a failure', async () => {
  const files = globSync('suites/*/*.test.ts', {
    cwd: packageFolder,
    // The example is not listed, and its product would stay defined for the other tests of this worker.
    exclude: ['suites/{advice,bench,examples,runner,smoke}/**'],
  });
  const results = await readExpectedResults(files.map((file) => join(packageFolder, file)));
  const listed = await loadScenarios();
  const lines = results
    .filter(({ scenario, failsBy }) => failsBy.length > 0 && listed.includes(scenario))
    .map(
      ({ scenario, failsBy }) =>
        `  "${scenario.name}": ${JSON.stringify(failsBy).replaceAll(',', ', ')}`,
    );
  await expect(`{\n${[...new Set(lines)].toSorted().join(',\n')}\n}\n`).toMatchFileSnapshot(
    EXPECTED_FAILURES,
  );
});

import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readExpectedResults } from '../../../suites/support/scenario-test.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { CATALOGUE, entryOf } from './catalogue.ts';
import { loadScenarios, scenariosOfSuite } from './suites.ts';

test('the catalogue has every built-in scenario, and marks those whose tests require a failure', async () => {
  const files = globSync('suites/*/*.test.ts', {
    cwd: packageFolder,
    // The example is not listed, and its product would stay defined for the other tests of this worker.
    exclude: ['suites/{advice,bench,examples,runner,smoke}/**'],
  });
  const results = await readExpectedResults(files.map((file) => join(packageFolder, file)));
  const [ofGate, ofLedger] = [await scenariosOfSuite('gate'), await scenariosOfSuite('ledger')];
  const lines = (await loadScenarios()).map((scenario) => {
    const purpose = ofGate.includes(scenario)
      ? 'gate'
      : ofLedger.includes(scenario)
        ? 'self-test'
        : 'product';
    const failing = results.find((one) => one.scenario === scenario && one.failsBy.length > 0);
    return `${JSON.stringify(entryOf(scenario, { purpose, expectedToFail: failing?.failsBy ?? [] }))}\n`;
  });
  await expect(lines.join('')).toMatchFileSnapshot(CATALOGUE);
});

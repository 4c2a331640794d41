import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../lib/core/package-folder.ts';
import { readExpectedResults } from '../support/scenario-test.ts';
import { BEFORE_RELEASE, DOCKER_TESTS_ALONE, SUITES_ALONE } from './test-groups.ts';

const filesOf = (pattern: string, exclude: readonly string[] = []) =>
  globSync(pattern, { cwd: packageFolder, exclude }).map((file) => join(packageFolder, file));

async function coveredBySuites(except: readonly string[]) {
  // An example would register its product for all tests of this worker.
  const files = filesOf('suites/*/*.test.ts', [
    'suites/{advice,bench,examples,runner}/*',
    ...except,
  ]);
  const covered = (await readExpectedResults(files)).flatMap(({ scenario, failsBy }) => [
    ...scenario.schedule.map(({ fault }) => `the fault ${fault.kind}`),
    ...scenario.topology.systems.map(({ name }) => `the system ${name}`),
    ...scenario.expect.map(({ measure }) => `the measure ${measure}`),
    ...failsBy.flatMap((measure) => [`the measure ${measure}`, `a failure by ${measure}`]),
  ]);
  return new Set(covered);
}

test('the nightly run has each fault, system, measure and failure of the suites', async () => {
  const nightly = await coveredBySuites(BEFORE_RELEASE);
  expect([...(await coveredBySuites([])).difference(nightly)]).toEqual([]);
});

test('a test that searches the host for leftovers runs alone', () => {
  const searching = filesOf('lib/**/*.docker.test.ts', DOCKER_TESTS_ALONE).filter((file) =>
    readFileSync(file, 'utf8').includes('/left-behind.ts'),
  );
  expect(searching).toEqual([]);
});

test('every pattern matches a file', () => {
  const patterns = [...BEFORE_RELEASE, ...DOCKER_TESTS_ALONE, ...SUITES_ALONE];
  expect(patterns.filter((pattern) => filesOf(pattern).length === 0)).toEqual([]);
});

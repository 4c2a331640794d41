import type { TestProject } from 'vitest/node';
import { showActivity } from '../../lib/cli/terminal/activity.ts';
import { setUpFor } from '../../lib/run/preflight/set-up-docker.ts';
import { ownSuites } from '../../lib/run/selection/suites.ts';
import { withUpgrades } from '../../lib/run/selection/with-versions.ts';
import { readExpectedResults } from '../support/scenario-test.ts';

/**
 * Vitest's `globalSetup` for suites: builds the images of the selected test files before any test starts.
 * A build beside a running cluster would distort that cluster's recovery times.
 */
export async function setup(project: TestProject): Promise<void> {
  const files = project.vitest.state
    .getPaths()
    .filter((file) => file.startsWith(ownSuites) && project.matchesTestGlob(file));
  const topologies = (await readExpectedResults(files)).map(
    ({ scenario }) => withUpgrades(scenario).topology,
  );
  using activity = showActivity();
  const { progress, confirm } = activity;
  await setUpFor(topologies, { env: process.env, progress, confirm });
}

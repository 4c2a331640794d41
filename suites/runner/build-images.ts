import type { TestProject } from 'vitest/node';
import { setUpFor } from '../../lib/harness/set-up-for.ts';
import { readClaims } from '../support/claims.ts';

/**
 * Vitest's `globalSetup` for suites: builds the images of the selected test files before any test starts.
 * A build beside a running cluster would distort that cluster's recovery times.
 */
export async function setup(project: TestProject): Promise<void> {
  const files = project.vitest.state.getPaths().filter((file) => project.matchesTestGlob(file));
  const topologies = (await readClaims(files)).map(({ scenario }) => scenario.topology);
  await setUpFor(topologies, { env: process.env, progress: printOnce() });
}

/** Prints each activity once, without the details that it reports while it goes on. */
function printOnce(): (activity: string) => void {
  const printed = new Set<string>();
  return (activity) => {
    if (!printed.has(activity)) console.log(activity);
    printed.add(activity);
  };
}

import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { commandLine } from '../../lib/cli/command-line.ts';
import { EXAMPLES, setUpCompose } from '../../lib/cli/testing/compose-examples.ts';

/**
 * Vitest's `globalSetup` for the smoke test of a Compose project: provides Compose and the project's
 * images before any test starts, as build-images.ts does for the built-in topologies.
 */
export async function setup(project: TestProject): Promise<void> {
  if (!project.vitest.state.getPaths().some((file) => file.endsWith('.smoke.test.ts'))) return;
  const before = { ...process.env };
  await setUpCompose();
  const status = await commandLine(['prepare', join(EXAMPLES, 'redis', 'blackstart.yaml')]);
  // The workers of every project inherit this process's variables.
  for (const name of ['PATH', 'BLACKSTART_BASE_IMAGE']) {
    if (before[name] === undefined) delete process.env[name];
    else process.env[name] = before[name];
  }
  if (status !== 0) throw new Error('the images of examples/compose/redis were not built');
}

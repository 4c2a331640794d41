import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { dryRunOf, yamlExamples } from './cli/testing/manual-examples.ts';
import { runInProcess } from './cli/testing/run-in-process.ts';
import { packageFolder } from './core/package-folder.ts';
import { controlPlane } from './index.ts';
import { needsOf } from './platforms/docker/setup/preflight.ts';

const env = { DOCKER_HOST: 'unix:///nonexistent/docker.sock' };
const examples = yamlExamples();
const read = (path: string) => readFileSync(join(packageFolder, path), 'utf8');

// lib/cli/own-project.smoke.test.ts has the examples that need Compose, and read.docker.test.ts those for Ansible.
test.for(examples.filter(({ kind }) => kind === 'scenario' || kind === 'comparison'))(
  'the example at $place passes a dry run',
  async (example) => {
    const { status, stderr } = await dryRunOf(example, examples);
    expect(status, stderr).toBe(0);
  },
);

test.for(globSync('docs/{incidents,runbooks}/*.yaml', { cwd: packageFolder }))(
  '%s passes a dry run',
  async (file) => {
    const { status, stderr } = await runInProcess(['run', join(packageFolder, file), '--dry-run'], {
      env,
    });
    expect(status, stderr).toBe(0);
  },
);

test.for(examples.filter(({ kind }) => kind === 'fragment'))(
  'the fragment at $place is valid YAML',
  ({ text }) => {
    expect(() => parse(text)).not.toThrow();
  },
);

test.for([
  ['docs/reference/systems/control-plane.md', controlPlane()],
  ['docs/reference/systems/openstack.md', controlPlane({ services: 'all' })],
] as const)('%s gives the memory that the preflight requires', ([page, topology]) => {
  expect(read(page)).toContain(`${needsOf(topology).memoryMiB.toLocaleString('en')} MiB`);
});

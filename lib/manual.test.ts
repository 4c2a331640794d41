import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { yamlExamples } from './cli/testing/manual-examples.ts';
import { runInProcess } from './cli/testing/run-in-process.ts';
import { fixtureFolder, packageFolder } from './core/package-folder.ts';
import { temporaryFolder } from './core/testing/temporary-folder.ts';
import { controlPlane } from './index.ts';
import { needsOf } from './platforms/docker/setup/preflight.ts';

const env = { DOCKER_HOST: 'unix:///nonexistent/docker.sock' };
const examples = yamlExamples();
const read = (path: string) => readFileSync(join(packageFolder, path), 'utf8');

/** The reader's own files that an example names, by page. */
const OWN_FILES: Record<string, Record<string, string>> = {
  'docs/systems/mariadb.md': { 'our-settings/ours.cnf': '[mysqld]\nmax_connections = 500\n' },
  'docs/systems/pacemaker.md': Object.fromEntries(
    globSync('*', { cwd: fixtureFolder('pacemaker') }).map((name) => [
      `today/${name}`,
      read(`fixtures/pacemaker/${name}`),
    ]),
  ),
  'docs/compare.md': {
    'flush-2/flush.cnf': '[mysqld]\ninnodb_flush_log_at_trx_commit = 2\n',
    'deploy/blackstart.yaml': examples.find(({ page }) => page === 'README.md')?.text ?? '',
  },
};

// lib/cli/own-project.smoke.test.ts has the examples that need Compose, and read.docker.test.ts those for Ansible.
test.for(examples.filter(({ kind }) => kind === 'scenario' || kind === 'comparison'))(
  'the example at $place passes a dry run',
  async ({ page, text, kind }) => {
    const cwd = temporaryFolder({ ...OWN_FILES[page], 'example.yaml': text });
    const command = kind === 'scenario' ? 'run' : 'compare';
    const { status, stderr } = await runInProcess([command, 'example.yaml', '--dry-run'], {
      cwd,
      env,
    });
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
  ['docs/systems/control-plane.md', controlPlane()],
  ['docs/systems/openstack.md', controlPlane({ services: 'all' })],
] as const)('%s gives the memory that the preflight requires', ([page, topology]) => {
  expect(read(page)).toContain(`${needsOf(topology).memoryMiB.toLocaleString('en')} MiB`);
});

import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { ANSIBLE_EXAMPLES } from '../cli/testing/ansible-examples.ts';
import { EXAMPLES, setUpCompose } from '../cli/testing/compose-examples.ts';
import { protocolProject } from '../cli/testing/protocol-project.ts';
import { runInProcess } from '../cli/testing/run-in-process.ts';
import { fixtureFolder } from '../core/package-folder.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';

const released = fixtureFolder('released');
const compose = join(released, 'f013e36', 'compose');
const ansible = join(released, '7e07913', 'ansible');
const protocols = join(released, '7e07913', 'protocols');

beforeAll(async () => void (await setUpCompose()));

/** Today's example, with the files that its owner wrote against the release. */
function project(today: string, then: string, name: string): string {
  const top = temporaryFolder();
  for (const folder of [today, then]) cpSync(folder, top, { recursive: true });
  return join(top, name);
}

async function expectReleasedPlans(cwd: string): Promise<void> {
  const { stdout, stderr } = await runInProcess(['run', '--seed', '7', '--dry-run', '--json'], {
    cwd,
  });
  expect(stdout).not.toContain('"refused":');
  const plans = JSON.parse(readFileSync(join(cwd, 'plans.json'), 'utf8'));
  expect(JSON.parse(stdout), stderr).toMatchObject(plans);
}

describe('each scenario in a released blackstart.yaml does the same to the same machines', () => {
  test.for(readdirSync(compose))('in examples/compose/%s', (name) =>
    expectReleasedPlans(project(EXAMPLES, compose, name)),
  );

  test.for(readdirSync(ansible))('in examples/ansible/%s', (name) =>
    expectReleasedPlans(project(ANSIBLE_EXAMPLES, ansible, name)),
  );

  test.for(readdirSync(protocols))('in fixtures/protocols/%s', async (name) => {
    // A dry run needs the names of the images, but not the images.
    const images = { IMAGE_MYSQL: 'mysql', IMAGE_EDGE: 'edge', IMAGE_REDIS: 'redis' };
    const cwd = await protocolProject(name, {
      env: { ...images, MYSQL_FILES: fixtureFolder('mysql') },
      certificateFor: ['router', 'haproxy'],
    });
    cpSync(join(protocols, name), cwd, { recursive: true });
    await expectReleasedPlans(cwd);
  });
});

test('the released client is the load of a run that passes', async () => {
  const { status, stdout, stderr } = await runInProcess(['run', 'blackout'], {
    cwd: project(EXAMPLES, compose, 'patroni'),
  });
  expect(status, stdout + stderr).toBe(0);
});

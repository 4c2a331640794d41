import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { EXAMPLES, setUpCompose } from '../cli/testing/compose-examples.ts';
import { runInProcess } from '../cli/testing/run-in-process.ts';
import { fixtureFolder } from '../core/package-folder.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';

const released = join(fixtureFolder('released'), 'f013e36', 'compose');

beforeAll(async () => void (await setUpCompose()));

/** Today's example, with the files that its owner wrote against the release. */
function project(name: string): string {
  const top = temporaryFolder();
  for (const folder of [EXAMPLES, released]) cpSync(folder, top, { recursive: true });
  return join(top, name);
}

test.for(readdirSync(released))(
  'each scenario in the released blackstart.yaml of %s does the same to the same machines',
  async (name) => {
    const cwd = project(name);
    const { stdout, stderr } = await runInProcess(['run', '--seed', '7', '--dry-run', '--json'], {
      cwd,
    });
    expect(stdout).not.toContain('"refused":');
    const plans = JSON.parse(readFileSync(join(cwd, 'plans.json'), 'utf8'));
    expect(JSON.parse(stdout), stderr).toMatchObject(plans);
  },
);

test('the released client is the load of a run that passes', async () => {
  const { status, stdout, stderr } = await runInProcess(['run', 'blackout'], {
    cwd: project('patroni'),
  });
  expect(status, stdout + stderr).toBe(0);
});

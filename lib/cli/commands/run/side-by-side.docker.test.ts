import { globSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { silent } from '../../../core/async/progress.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { setUpFor } from '../../../run/preflight/set-up-docker.ts';
import { spawnBlackstart } from '../../testing/spawn-blackstart.ts';

const KILL = '{ at: after recovery, fault: { kill: { downFor: 3s } }, target: one }';

const SCENARIOS = `topology: { ledger: { flush: before, machines: 2 } }
workloads: [{ set: { on: ledger, ratePerSecond: 20 } }]
timing: { steadyMs: 1s, stabilityMs: 1s }
expect: [nothing-lost]
scenarios:
  - { name: long, title: Four kills, schedule: [${Array(4).fill(KILL)}] }
  - { name: short, title: One kill, schedule: [${KILL}] }
  - { name: last, title: One more kill, schedule: [${KILL}] }
`;

function start() {
  const home = temporaryFolder({ 'all.yaml': SCENARIOS });
  const reports = join(home, 'reports');
  return { reports, ...spawnBlackstart(['run', join(home, 'all.yaml'), '--reports', reports]) };
}

const BUSY = 'slow host: it had no room for a second cluster';
const wereSideBySide = (output: string): boolean => /short: \[form\].*long: ended/s.test(output);

test('scenarios run side by side, and are reported in the order of the file', async ({ skip }) => {
  const { reports, ended } = start();
  const { code, output } = await ended;
  expect(code, output).toBe(0);
  expect(output).toMatch(
    /✓ pass +long\s+✓ pass +short\s+✓ pass +last\s+✓ pass: of 3 scenarios, 3 passed\s*$/,
  );
  expect(readlinkSync(join(reports, 'latest'))).toMatch(/-last$/);
  expect(globSync('*-*/{junit.xml,metrics.prom}', { cwd: reports })).toHaveLength(6);
  skip(!wereSideBySide(output), BUSY);
});

test('an interruption ends all runs, and removes their containers', async ({ skip }) => {
  const { docker } = await setUpFor([], { env: process.env, progress: silent });
  const { reports, child, says, ended } = start();
  // On a busy host the second run starts late. The first must not end before the signal.
  await Promise.any([says('short: [chaos]'), says('long: [chaos] fault 4')]);
  child.kill('SIGINT');
  const { code, output } = await ended;
  expect(code, output).toBe(3);
  const containers = JSON.stringify(await docker.listContainers({ all: true }));
  for (const file of globSync(join(reports, '*-*', 'results.json')))
    expect(containers).not.toContain(JSON.parse(readFileSync(file, 'utf8')).run);
  skip(!wereSideBySide(output), BUSY);
  expect(output).toContain('long: ended as error');
  expect(output).toContain('short: ended as error');
});

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runInProcess } from '../../../cli/testing/run-in-process.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { faultsAndSteps } from '../../../faults/index.ts';
import { downNodesIn } from '../../../judge/verdict/down-nodes.ts';
import { judgeFile } from '../../../run/store/judge-file.ts';

const FIXTURE = join(packageFolder, 'fixtures', 'ansible-units');
const SCENARIOS = readFileSync(join(FIXTURE, 'blackstart.yaml'), 'utf8');

function project(scenarios = SCENARIOS): string {
  const cwd = join(temporaryFolder(), 'units');
  cpSync(FIXTURE, cwd, { recursive: true });
  writeFileSync(join(cwd, 'blackstart.yaml'), scenarios);
  return cwd;
}

/** Runs a scenario, and asserts that each of its faults and steps was proven and healed. */
async function run(name: string) {
  const cwd = project();
  const { status, stdout, stderr } = await runInProcess(['run', name, '--verbose'], { cwd });
  const output = stdout + stderr;
  expect(status, output).toBeLessThan(3);
  const { history } = await judgeFile(join(cwd, 'reports', 'latest', 'history.jsonl'));
  const { events, header } = history;
  expect(events.of('healed').length, output).toBe(header.schedule.length);
  const proofs = [...events.of('injected'), ...events.of('healed')].flatMap((one) => one.proofs);
  expect(proofs.filter(({ holds }) => !holds)).toEqual([]);
  expect(JSON.stringify(proofs)).not.toMatch(/Docker|container/);
  const down = Object.fromEntries(
    downNodesIn(history).map((one) => [`${one.machine}/${one.service}`, one]),
  );
  return { status, output, events, down, cwd };
}

test('the scenarios have every fault, and every step that acts on units', () => {
  const missing = faultsAndSteps.filter(
    ({ kind }) => !new RegExp(`(fault|step): ({ )?${kind}[: ]`).test(SCENARIOS),
  );
  expect(missing.map(({ kind }) => kind).toSorted()).toEqual([
    'apply',
    'bmc-unreachable',
    'join',
    'load',
    'playbook',
    'retire',
    'upgrade',
    'write',
  ]);
});

test('faults and steps work on units, and a killed one stays down despite Restart= and its socket', async () => {
  const { status, output, events } = await run('processes');
  expect(status, output).toBe(0);
  expect(output).not.toContain('was restarted');
  const from = events.of('injected')[1]?.provenAt ?? Number.NaN;
  const startedAt = events
    .of('log')
    .find(({ t, line }) => t > from && line === 'the store is ready')?.t;
  expect(startedAt).toBeGreaterThan(events.of('healed')[1]?.orderedAt ?? Number.NaN);
});

test('faults work on whole machines, and stores that flush lose nothing', async () => {
  const { status, output } = await run('machines');
  expect(status, output).toBe(0);
});

test('stores that do not flush lose acknowledged writes in a power cut', async () => {
  const { status, output, cwd } = await run('unsynced');
  const log = readFileSync(join(cwd, 'reports/latest/clients-client.log'), 'utf8');
  expect(log).toContain('logging in with ***');
  expect(output).toContain('fail: lost-writes');
  // A boot logs nothing that looks like a cause.
  expect(output).not.toContain('/journal');
  expect(status).toBe(1);
});

test('stores that flush lose nothing when their disk fails', async () => {
  const { status, output } = await run('disks');
  expect(status, output).toBe(0);
});

test('a file of a machine can be damaged, and its store serves what is left', async () => {
  const { events, down } = await run('damaged');
  const files = events
    .of('injected')
    .flatMap(({ proofs }) => proofs.flatMap((one) => one.damaged?.file ?? []));
  expect([files, down]).toEqual([['/var/lib/store/numbers'], {}]);
});

test('a wiped machine can get the data of another', async () => {
  const { events, down } = await run('wiped');
  const [one, other] = events.of('final-read').map(({ elements = [] }) => elements.length);
  expect(one).toBeGreaterThan((other ?? Number.NaN) + 10);
  expect(down).toEqual({});
});

test('units that systemd does not bring back fail the run, each with its cause', async () => {
  const { status, output, down } = await run('stays-down');
  expect(down).toMatchObject({
    'n2/idle@a': { leftDown: 'its unit has Restart=no' },
    'n1/numbers': { state: 'exited', exitCode: 3 },
    'n1/idle@a': { notRestarted: 'its unit is not enabled' },
    'n1/idle@b': { state: 'exited', exitCode: 1 },
    'n1/idle@c': { state: 'silent' },
  });
  expect(output).toContain('fail: nodes-down');
  expect(output).toContain('| Address already in use');
  expect(output.match(/n1\/\S+ is not as healthy.*/g)?.toSorted()).toEqual([
    'n1/backup.timer is not as healthy as before: it is inactive, because its unit is not enabled',
    'n1/firewall is not as healthy as before: its unit has failed (exit-code)',
  ]);
  expect(status).toBe(1);
});

test('a crash loop fails the run, and a unit that starts slowly, on demand or by an operator does not', async () => {
  const { status, output, down } = await run('crash-loop');
  expect(Object.keys(down)).toEqual(['n1/idle@b']);
  expect(output).toMatch(/n1\/idle@b was restarted .* with code 4/);
  expect(output).toContain('| No licence');
  expect(status).toBe(1);
});

test('a unit that does not exist gets one message with those that do', async () => {
  const cwd = project(SCENARIOS.replace('stores/idle@a', 'stores/idle@a, stores/idel'));
  const { stdout, stderr } = await runInProcess(['run', 'unsynced'], { cwd });
  expect(stdout + stderr).toContain(
    'idel, but it does not exist; provisioning has left running: idle@a, idle@b, idle@c, store, web',
  );
  expect(stdout + stderr).not.toContain('bug in Blackstart');
});

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { fixtureFolder } from '../../../core/package-folder.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

const env = { DOCKER_HOST: 'unix:///nonexistent/docker.sock' };

function gate(set: string, ...more: string[]) {
  const [baseline = '', candidate = ''] = ['before', 'after'].map((side) =>
    fixtureFolder(`field/false-passes/${set}/${side}`),
  );
  return runInProcess(['gate', '--baseline', baseline, '--candidate', candidate, ...more], { env });
}

test.for([
  ['unit-never-restarts', 'etc/systemd/system/mariadb.service.d/override.conf: changed'],
  ['notify-script-hangs', 'etc/mysql/notify.sh: added'],
  ['haproxy-moves-its-port', 'listen web: bind: 192.0.2.10:80 -> 192.0.2.10:443'],
])('%s is unknown, and names %s', async ([set = '', words = '']) => {
  const { status, stdout } = await gate(set, '--dry-run');
  expect(status).toBe(2);
  expect(stdout.split('\n').find((line) => line.includes(words))).toMatch(/not judged: .* Next: /);
});

test('redis-becomes-valkey fails, because valkey.conf is read and keeps nothing', async () => {
  const { status, stdout } = await gate('redis-becomes-valkey', '--dry-run');
  expect(stdout).toContain('version: Redis 7.0 → Valkey 9');
  expect(stdout).toContain('durability: appendonly yes -> no');
  expect(status).toBe(1);
});

test('a gate needs no files to compare two versions', async () => {
  const words = ['gate', '--topology', 'galera', '--candidate-version', '11.8', '--dry-run'];
  const { status, stdout } = await runInProcess(words, { env });
  expect(stdout).toMatch(/^candidate MariaDB 11\.8 .*against MariaDB 10\.11/);
  expect(status).toBe(0);
});

test('without Docker, a dry run reports that the syntax was not checked and does not pass', async () => {
  const { status, stdout } = await gate('haproxy-refuses-a-value', '--dry-run');
  expect(stdout).toContain('syntax not checked (haproxy -c): Docker does not answer');
  expect(status).toBe(2);
});

test.for([
  ['hz often', ['--dry-run'], 2],
  ['port 70000', ['--accept', 'port'], 2],
  ['hz often\nhz 10', [], 2],
  ['syslog-enabled on', [], 1],
  ['# A comment needs no check.', [], 0],
] as const)('without Docker, %j with %j ends with %i', async ([line, more, code]) => {
  const sides = Object.entries({ baseline: '', candidate: line }).flatMap(([side, added]) => {
    const files = mkdtempSync(join(folder, 'files-'));
    writeFileSync(join(files, 'redis.conf'), `hz 10\n${added}\n`);
    return [`--${side}`, files];
  });
  const { status } = await runInProcess(['gate', ...sides, '--reports', folder, ...more], { env });
  expect(status).toBe(code);
});

test('accepted changes are named in the verdict and stored with it', async () => {
  const reports = mkdtempSync(join(folder, 'reports-'));
  const { status, stdout } = await gate(
    'unit-never-restarts',
    '--reports',
    reports,
    '--accept',
    'etc/systemd/**',
  );
  expect(status).toBe(0);
  expect(stdout).toContain(
    'pass: no run is needed for these differences; accepted without a run: etc/systemd/',
  );
  const [gateFolder = ''] = readdirSync(reports);
  expect(JSON.parse(readFileSync(join(reports, gateFolder, 'gate.json'), 'utf8'))).toMatchObject({
    differences: [{ status: 'accepted' }, { status: 'same meaning' }],
  });
});

test.for([
  ['syslog-ident other', 0, 'pass'],
  ['logfile /dev/null', 0, 'pass'],
  ['logfile /missing/redis.log', 2, 'unknown'],
  ['logfile missing/redis.log', 2, 'unknown'],
  ['unixsocket /run/other.sock', 2, 'unknown'],
] as const)('a mutation that needs no run (%s) ends with %i', async ([line, code, verdict]) => {
  const mutations = mkdtempSync(join(folder, 'mutations-'));
  mkdirSync(join(mutations, 'quiet/files/redis'), { recursive: true });
  writeFileSync(join(mutations, 'quiet/files/redis/redis-quiet.conf'), `${line}\n`);
  writeFileSync(
    join(mutations, 'quiet/mutation.yaml'),
    readFileSync(fixtureFolder('mutations/redis-slowlog-1ms/mutation.yaml')),
  );
  const results = `${mutations}.jsonl`;
  const { status } = await runInProcess(
    ['gate', '--mutations', mutations, '--results', results, '--reports', folder],
    { env },
  );
  expect(JSON.parse(readFileSync(results, 'utf8'))).toMatchObject({ verdict, runs: 0 });
  expect(status).toBe(code);
});

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { fixtureFolder } from '../../../core/package-folder.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { refusalOf } from '../../../run/preflight/check-scenario.ts';
import { loadScenarios, scenariosOfSuite } from '../../../run/selection/suites.ts';
import { readScenario } from '../../../scenario/files/read-scenario.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

const env = { DOCKER_HOST: 'unix:///nonexistent/docker.sock' };

const files = {
  'ids/site.cnf': '[mysqld]\nserver-id = 77\n',
  'two/nutcracker.yml':
    'pool:\n  listen: 0.0.0.0:22121\n  auto_eject_hosts: true\n  servers:\n    - cache-1:11211:1\n    - cache-3:11211:1\n',
  'copy/keepalived.conf': readFileSync(fixtureFolder('edge/keepalived.conf'), 'utf8'),
  'site/keepalived.conf': `vrrp_instance front {
  state BACKUP
  nopreempt
  interface ens192
  virtual_router_id 61
  authentication {
    auth_type PASS
    auth_pass hunter22
  }
  virtual_ipaddress {
    192.0.2.10/24
  }
}
`,
};

const kill = (target: unknown, at = '2s'): object => ({
  at,
  fault: { kill: { downFor: '20s' } },
  target,
});

function run(parts: object, ...flags: readonly string[]): ReturnType<typeof runInProcess> {
  const scenario = {
    name: 'mine',
    title: 'Mine',
    topology: 'galera',
    workloads: ['set'],
    schedule: [kill('one')],
    expect: [],
    ...parts,
  };
  const cwd = temporaryFolder({ ...files, 'mine.json': JSON.stringify(scenario) });
  return runInProcess(['run', 'mine.json', ...flags], { cwd, env });
}

async function planOf(parts: object, ...flags: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await run(parts, '--dry-run', ...flags);
  expect(status, stderr).toBe(0);
  return stdout;
}

const proxy = { topology: 'twemproxy', workloads: [{ cache: { on: 'twemproxy' } }] };
const twoServers = { ...proxy, topology: { twemproxy: { overlays: ['two'] } } };

describe('refusals', () => {
  test.for<[string, string, object]>([
    [
      'galera has no role replica',
      'primary, serving, any',
      { schedule: [kill({ role: 'replica' })] },
    ],
    [
      'twemproxy has no role primary',
      ': serving, any',
      { ...proxy, schedule: [kill('primaries')] },
    ],
    ["found 'secondary'", "'replica'", { schedule: [kill({ role: 'secondary' })] }],
    [
      'setup step 1: galera has no role',
      'only primary',
      { setup: [{ step: { wait: { until: 'replica' } }, target: 'one' }] },
    ],
    [
      'no machine matches',
      'runs on twemproxy',
      { ...proxy, schedule: [kill({ machine: 1, service: 'twemproxy' })] },
    ],
    [
      'failed-requests cannot be measured',
      'cache-misses',
      { ...proxy, expect: [{ measure: 'failed-requests', atMost: 3 }] },
    ],
    [
      'rejoin cannot be measured',
      '`write` step',
      { expect: [{ measure: 'rejoin', atMost: '9s' }] },
    ],
    ['fenced cannot be measured', 'bmcs', { expect: [{ measure: 'fenced', atMost: 0 }] }],
    [
      'lost-old-data cannot be measured',
      'preloadMiB',
      { expect: [{ measure: 'lost-old-data', atMost: 0 }] },
    ],
    ['waivers', 'says why', { waivers: [{ measure: 'lost-writes', reason: ' ' }] }],
    ['waivers', 'a duration', { waivers: [{ measure: 'rpo', atMost: 'long', reason: 'Known.' }] }],
    [
      "found 'db'",
      'names the system',
      { waivers: [{ measure: 'rpo', on: 'db', reason: 'Known.' }] },
    ],
    [
      'either `on` or `atMost`',
      'db/redundancy',
      { waivers: [{ measure: 'unhealthy', reason: 'Known.' }] },
    ],
    ['linearizability cannot be measured', '(register)', { expect: ['linearizable'] }],
    [
      'not for one fault',
      'Remove ofFault',
      { expect: [{ measure: 'lost-writes', atMost: 0, ofFault: 1 }] },
    ],
    [
      'not for a system',
      'ofWorkload',
      { expect: [{ measure: 'rto.all', atMost: '1s', ofSystem: 'galera' }] },
    ],
    ['can miss cache-2', 'Name cache-2', { ...twoServers, schedule: [kill({ machine: 2 })] }],
    ['has only cache-1, cache-3', 'Name cache-2', twoServers],
    [
      'fewer keys (2)',
      'more keys',
      { ...proxy, workloads: [{ cache: { on: 'twemproxy', keys: 2 } }] },
    ],
    [
      'can miss memcached-',
      'more keys',
      { topology: 'memcached', workloads: [{ cache: { keys: 1 } }] },
    ],
  ])('a dry run and a run without Docker both say: %s', async ([reason, remedy, parts]) => {
    for (const flags of [['--dry-run'], []]) {
      const { status, stderr } = await run(parts, ...flags);
      expect(stderr).toContain(reason);
      expect(stderr).toContain(remedy);
      expect(status).toBe(64);
    }
  });

  // lib/manual.test.ts has the examples of the manual.
  test('no built-in scenario and no released file is refused', async () => {
    const cwd = fixtureFolder('released');
    const released = globSync('*/run/scenario.yaml', { cwd }).map((file) =>
      readScenario(join(cwd, file)),
    );
    expect(released).not.toEqual([]);
    const all = [...(await loadScenarios()), ...(await scenariosOfSuite('smoke')), ...released];
    expect(all.flatMap((one) => refusalOf(one)?.message ?? [])).toEqual([]);
  }, 60_000);
});

describe('the user’s files', () => {
  const edge = (...overlays: readonly string[]): object => ({
    topology: { edge: { overlays } },
    workloads: ['requests'],
  });

  test('an option has no value if its file is replaced', async () => {
    expect(await planOf(edge())).toContain('preempt: true');
    const plan = await planOf(edge(), '--config', 'edge=site');
    expect(plan).toContain('preempt: as in your keepalived.conf');
    expect(plan).toContain('balance: http');
    expect(await planOf({ ...twoServers, schedule: [kill({ machine: 1 })] })).toContain(
      'autoEject: as in your nutcracker.yml',
    );
  });

  test('host-specific lines of an overlay get a warning that names --config', async () => {
    const plan = await planOf(edge('site'));
    expect(plan).toMatch(
      /warning: .*keepalived.conf line 4: interface ens192.*--config edge=\S*site/s,
    );
    expect(plan).not.toContain('hunter22');
  });

  test('a setting that cannot win is named', async () => {
    const plan = await planOf({
      topology: { mariadb: { overlays: ['ids'] } },
      workloads: [{ set: { on: 'mariadb' } }],
    });
    expect(plan).toMatch(
      /warning: .* do not apply:\s+site.cnf line 2: server_id is set by Blackstart/,
    );
  });

  test('a file that fits, or that is adapted, gets no warning', async () => {
    expect(await planOf(edge('copy'))).not.toContain('warning');
    expect(await planOf(edge(), '--config', 'edge=site')).not.toContain('warning');
  });
});

describe('predictions', () => {
  const primary = { role: 'primary', service: 'redis' };
  const sentinels = { machines: 'all', service: 'sentinel' };
  const TIME = '4.00 s to 10.00 s';

  test.for<[string, string, readonly object[]]>([
    [
      'during another',
      'nothing; fault 1 (kill) may still be in effect',
      [kill(sentinels), kill(primary, '4s')],
    ],
    [
      'just before another',
      'nothing; fault 2 (kill) may begin during the outage',
      [kill(primary), kill(sentinels, '4s')],
    ],
    [
      'after a step',
      'nothing; step 1 (stop-service) may have changed',
      [{ at: '1s', step: 'stop-service', target: sentinels }, kill(primary, '90s')],
    ],
    ['long after another', TIME, [kill(sentinels), kill(primary, '60s')]],
    ['after recovery', TIME, [kill(sentinels), kill(primary, 'after recovery')]],
  ])('a fault %s is predicted as %s', async ([, words, schedule]) => {
    const plan = await planOf({
      topology: 'redis-sentinel',
      workloads: [{ set: { on: 'redis' } }],
      schedule,
    });
    expect(plan).toContain(`predicted: ${words}`);
  });
});

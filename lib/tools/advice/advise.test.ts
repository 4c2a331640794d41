import { existsSync, mkdtempDisposableSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { withOperatorsFiles } from '../../configuration/apply/user-files.ts';
import { fixtureFolder, packageFolder } from '../../core/package-folder.ts';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { chooseScenarios, loadScenarios } from '../../run/selection/suites.ts';
import { readScenario } from '../../scenario/files/read-scenario.ts';
import { advise } from './advise.ts';
import { adviceTable } from './testing/docs-table.ts';
import { writeAdvice } from './write-advice.ts';

const scenarios = await loadScenarios();

function named(name: string): Scenario {
  const [scenario] = chooseScenarios(scenarios, [name]);
  if (scenario === undefined) throw new RangeError(name);
  return scenario;
}

/** The advice for an outage of this many seconds, of every workload, after the first fault. */
function adviceFor(scenario: Scenario, seconds: number) {
  const { workloads } = scenario;
  const outages = workloads.map(({ name }) => ({
    faultIndex: 0,
    workload: name,
    ms: seconds * 1_000,
  }));
  return advise({ scenario, configured: (one) => one, outages });
}

function mutated(mutation: string, scenario: string): Scenario {
  const ofGate = fixtureFolder(`mutations/${mutation}/files`);
  const files = existsSync(ofGate) ? ofGate : fixtureFolder(`slow-changes/${mutation}/files`);
  const config = readdirSync(files).map((system) => [system, join(files, system)]);
  return withOperatorsFiles(named(scenario), Object.fromEntries(config));
}

test.each([
  ['ceph-grace-60', 'ceph-osd-hangs', 20, 'osd_heartbeat_grace'],
  ['ceph-lease-30', 'ceph-leader-killed', 20, 'mon_lease'],
  ['ceph-reporters-3', 'ceph-osd-hangs', 20, 'mon_osd_min_down_reporters'],
  ['edge-advert-5', 'edge-holder-power', 8, 'advert_int'],
  ['edge-checks-30s', 'edge-nginx-hangs', 9, 'server inter'],
  ['edge-fall-30', 'edge-nginx-hangs', 9, 'server fall'],
  ['edge-track-30s', 'edge-haproxy-killed', 6, 'interval'],
  ['edge-track-fall-30', 'edge-haproxy-killed', 6, 'fall'],
  ['edge-track-weight', 'edge-haproxy-killed', 6, 'weight'],
  ['galera-suspect-30s', 'galera-node-power', 15, 'evs.suspect_timeout'],
  ['pacemaker-consensus-10s', 'pacemaker-power', 22, 'consensus'],
  ['pacemaker-delay-10s', 'pacemaker-power', 22, 'pcmk_delay_base'],
  ['pacemaker-monitor-30s', 'pacemaker-crash', 20, 'interval'],
  ['pacemaker-token-10s', 'pacemaker-power', 30, 'token'],
  ['rabbitmq-ticktime-60', 'rabbitmq-leader-power', 15, 'net_ticktime'],
  ['redis-down-after-30s', 'redis-primary-killed', 12, 'sentinel down-after-milliseconds'],
  ['redis-never-promoted', 'redis-primary-killed', 12, 'replica-priority'],
  ['redis-quorum-3', 'redis-machine-killed', 12, 'sentinel monitor'],
])(
  '%s: the first advice names the setting that was changed',
  (mutation, scenario, seconds, setting) => {
    expect(adviceFor(mutated(mutation, scenario), seconds)[0]?.setting).toBe(setting);
  },
);

test('only the value changes in a file, and all comments are kept', () => {
  const [advice] = adviceFor(named('galera-kill'), 6.1);
  const before = readFileSync(fixtureFolder('galera/galera.cnf'), 'utf8');
  expect(advice?.after).toEqual(
    new Map([['galera.cnf', before.replace('suspect_timeout=PT5S', 'suspect_timeout=PT3S')]]),
  );
  expect(advice?.savings[0]?.savesMs).toBeCloseTo(2_000, -3);
});

test('downtime beyond the predicted range is not attributed to a timer', () => {
  const savings = adviceFor(named('galera-kill'), 30).map(({ savings }) => savings[0]?.savesMs);
  expect(savings).toEqual([4_000]);
});

test('a line that is already below the advised value is not raised when another line is lowered', () => {
  const [advice] = adviceFor(mutated('pacemaker-monitor-30s', 'pacemaker-crash'), 20);
  expect([...(advice?.after.keys() ?? [])]).toHaveLength(1);
});

test('there is no advice if no setting shortens the outage, or if there was no outage', () => {
  expect(adviceFor(named('redis-process'), 6.3)).toEqual([]);
  expect(advise({ scenario: named('galera-kill'), configured: (one) => one, outages: [] })).toEqual(
    [],
  );
});

const own = (path: string) => readFileSync(fixtureFolder(path), 'utf8');

function adviceWith(scenario: string, seconds: number, files: Record<string, string>) {
  const [system = ''] = scenario.split('-');
  return adviceFor(
    withOperatorsFiles(named(scenario), { [system]: temporaryFolder(files) }),
    seconds,
  );
}

test('two settings that help only together are one piece of advice', () => {
  const slow = own('edge/haproxy.cfg')
    .replace('inter 1s', 'inter 30s')
    .replace('fall 3', 'fall 30');
  const [advice, ...more] = adviceWith('edge-nginx-hangs', 9, { 'haproxy.cfg': slow });
  expect([advice?.setting, advice?.together?.setting, more]).toEqual([
    'server inter',
    'server fall',
    [],
  ]);
});

test('a timer that is set per server is changed on every slow server', () => {
  const slow = own('edge/haproxy.cfg')
    .replace('8080 check', '8080 inter 500 check')
    .replaceAll('8080 check', '8080 check inter 30000 # calm');
  const [advice] = adviceWith('edge-nginx-hangs', 9, { 'haproxy.cfg': slow });
  expect(advice?.after.get('haproxy.cfg')).toBe(slow.replaceAll('30000', '2s'));
});

test.each([
  ['pacemaker-power', 17, 'pacemaker/corosync.conf', /token: 1000/, 'token'],
  ['galera-kill', 6, 'galera/galera.cnf', /evs.suspect_timeout=PT5S; /, 'evs.suspect_timeout'],
  ['galera-kill', 6, 'galera/galera.cnf', /^wsrep_provider_options.*/m, 'evs.suspect_timeout'],
  ['ceph-osd-hangs', 20, 'ceph/ceph.conf', /^osd_heartbeat_grace.*/m, 'osd_heartbeat_grace'],
  ['edge-nginx-hangs', 6, 'edge/haproxy.cfg', / fall 3/, 'server fall'],
  [
    'redis-primary-killed',
    12,
    'redis/sentinel.conf',
    /^sentinel down-after.*/m,
    'sentinel down-after-milliseconds',
  ],
])('%s: a timer that is left at its default is set', (scenario, seconds, file, line, setting) => {
  const found = adviceWith(scenario, seconds, { [basename(file)]: own(file).replace(line, '') });
  expect(found.map((one) => [one.setting, one.from])).toContainEqual([setting, undefined]);
});

test('a check option is added before the comment at the end of the line', () => {
  const unchecked = own('edge/haproxy.cfg').replaceAll('8080 check', '8080 # rack 7');
  const [advice] = adviceWith('edge-nginx-hangs', 9, { 'haproxy.cfg': unchecked });
  expect(advice?.after.get('haproxy.cfg')).toBe(unchecked.replaceAll('# rack', 'check # rack'));
});

test('if a backend hung, connect-only health checks are changed to send a request', () => {
  const files = { 'haproxy.cfg': own('edge/haproxy.cfg').replace(/.*httpchk.*\n/, '') };
  expect(adviceWith('edge-nginx-hangs', 9, files)[0]?.setting).toBe('option httpchk');
  expect(adviceWith('edge-haproxy-killed', 2, files)).toEqual([]);
});

test('a ban is named as the cause only if no failover happened, and then no timer is', () => {
  const banned = mutated('pacemaker-ban-left', 'pacemaker-power');
  expect(adviceFor(banned, 25).map(({ setting }) => setting)).toEqual(['location']);
  expect(adviceFor(banned, 10).map(({ setting }) => setting)).not.toContain('location');
});

test('two nodes without fencing are never advised to continue without quorum', () => {
  const files = {
    'corosync.conf': own('pacemaker/corosync.conf').replace('two_node: 1', 'two_node: 0'),
  };
  expect(adviceWith('pacemaker-power', 25, files)[0]?.setting).toBe('two_node');
  expect(
    adviceWith('pacemaker-power', 25, { ...files, 'z.crm': 'property stonith-enabled=false\n' }),
  ).toEqual([]);
});

test('a changed topology option is written as a scenario file that can be run', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'blackstart-advice-'));
  const scenario = named('redis-two-sentinels');
  const [advice] = writeAdvice(adviceFor(scenario, 20), scenario, folder.path);
  expect(advice?.patch).toMatch(/^\+.*sentinels: 3/m);
  expect(readScenario(join(folder.path, '1/scenario.yaml')).topology.settings['sentinels']).toBe(3);
});

test('docs/reference/advice.md lists what can be advised', () => {
  expect(readFileSync(join(packageFolder, 'docs/reference/advice.md'), 'utf8')).toContain(
    adviceTable(),
  );
});

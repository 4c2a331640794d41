import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { galeraKill } from '../../../suites/galera/basic.ts';
import { ceph } from '../../clusters/built-in/ceph/topology.ts';
import { controlPlane } from '../../clusters/built-in/control-plane/topology.ts';
import { edge } from '../../clusters/built-in/edge/topology.ts';
import { galera } from '../../clusters/built-in/galera/topology.ts';
import { rabbitmq } from '../../clusters/built-in/rabbitmq/topology.ts';
import { differenceLine } from '../../configuration/changes/difference.ts';
import { readLayer } from '../../configuration/read/read-layer.ts';
import { at, nothingLost, objects, partition, pause, queue, role, service } from '../../index.ts';
import { chaos } from '../../model/scenario/chaos.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import { readScenario } from '../../scenario/files/read-scenario.ts';
import { notJudged } from '../diff/summary.ts';
import { defaultMargin } from '../plan/margin.ts';
import { withExtraSets } from '../plan/scenario-sets.ts';
import { previewReport } from '../report/preview.ts';
import { knownRegressions, untestableRegression, versionSpecificProblems } from './before-runs.ts';
import { prepareGate } from './files-gate.ts';

const withNoise = { ...defaultMargin, allowsNoise: true } as const;

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function layerOf(name: string, files: Readonly<Record<string, string>>) {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(join(folder, name, file, '..'), { recursive: true });
    writeFileSync(join(folder, name, file), text);
  }
  return readLayer(`--${name}`, join(folder, name));
}

const web = (bind: string, balance: string) =>
  `listen web\n  mode http\n  bind ${bind}\n  balance ${balance}\n  server a 10.0.0.2:80\n`;

type Folder = Parameters<typeof layerOf>[1];

const previewOf = (topologies: readonly Topology[], before: Folder, after: Folder) =>
  prepareGate({
    scenarios: topologies.map((topology, index) =>
      chaos(`run-${index}`, { title: '', topology, workloads: [], schedule: [], expect: [] }),
    ),
    baseline: { kind: 'folder', layer: layerOf('baseline', before) },
    candidate: layerOf('candidate', after),
    budgetMs: undefined,
    reports: folder,
    again: '',
    pairs: 1,
    seed: 1,
    margin: defaultMargin,
  }).preview;

test.each([
  ['max_connections = 900', withNoise],
  ['wsrep_provider_options = "evs.suspect_timeout=PT9S"', defaultMargin],
])('noise is allowed for unless a time is predicted to be longer: %s', (line, margin) => {
  const { preview } = prepareGate({
    scenarios: [galeraKill],
    baseline: { kind: 'folder', layer: layerOf('baseline', { 'zz.cnf': '[mysqld]\n' }) },
    candidate: layerOf('candidate', { 'zz.cnf': `[mysqld]\n${line}\n` }),
    budgetMs: undefined,
    reports: folder,
    again: '',
    pairs: 1,
    seed: 1,
    margin: withNoise,
  });
  expect(preview.plan.margin).toEqual(margin);
});

test.each([
  ['zz.cnf', '[mysqld]\nmax_conections = 900\n', true],
  ['zz.cnf', '[mysqld]\nlog_error_verbosity = 2\n', false],
  ['redis.conf', 'apendonly yes\n', true],
  ['redis.conf', 'set-max-listpack-entries 128\n', false],
])('%s with %j is a misspelling, not a setting of another version: %s', (file, text, isSlip) => {
  const preview = previewOf([controlPlane()], { 'memcached.conf': '-m 64\n' }, { [file]: text });
  expect({
    run: preview.plan.startFailureIsCertain === true,
    dryRun: knownRegressions(preview).some((words) => words.includes('has no setting')),
    strange: versionSpecificProblems(preview).length > 0,
  }).toEqual({ run: isSlip, dryRun: isSlip, strange: !isSlip });
});

test('a database that only the harness could write to fails without a run', () => {
  const deployment = (value: string) => ({ 'zz.cnf': `[mysqld]\nread-only = ${value}\n` });
  expect(
    untestableRegression(previewOf([galera()], deployment('OFF'), deployment('ON'))),
  ).toMatchObject({
    verdict: 'fail',
    message: expect.stringContaining('rejects writes from ordinary accounts'),
  });
});

test('a new proxy does not replace the existing one in a run', () => {
  const proxy = (name: string, port: number) =>
    `listen ${name}\n  mode http\n  bind :${port}\n  server a 10.0.0.2:${port}\n`;
  const today = proxy('glance', 9292);
  expect(() =>
    previewOf([edge()], { 'haproxy.cfg': today }, { 'haproxy.cfg': today + proxy('heat', 8000) }),
  ).toThrow(/differences are not judged.*listen heat/);
});

test('an invalid address does not pass without the syntax checker, although runs use another address', () => {
  const preview = previewOf(
    [edge()],
    { 'haproxy.cfg': web(':80', 'roundrobin') },
    { 'haproxy.cfg': web('80', 'leastconn') },
  );
  expect(preview.plan.outOfSight).toEqual([
    'a difference is not judged: haproxy.cfg line 3: listen web: bind: :80 -> 80',
  ]);
});

const proxyAt = (port: number, timeout: string) =>
  `${web(':80', 'roundrobin')}listen mq\n  bind :${port}\n  timeout server ${timeout}\n  server a 10.0.0.2:${port}\n`;

test('a change that is not judged prevents a pass, even with a judged change of any system', () => {
  const deployment = (timeout: string, most: number) => ({
    'haproxy.cfg': proxyAt(5672, timeout),
    'my.cnf': `[mysqld]\nmax_connections = ${most}\n`,
  });
  const { plan } = previewOf([edge(), galera()], deployment('1h', 60), deployment('9s', 70));
  expect(plan.outOfSight).toEqual([
    'a difference is not judged: haproxy.cfg line 8: listen mq: timeout server: 1h -> 9s',
  ]);
});

test('a change in a file that Blackstart does not read prevents a pass too', () => {
  const deployment = (seconds: number) => ({
    'rabbitmq.conf': `heartbeat = ${seconds}\n`,
    'definitions.json': `{"policies": [{"definition": {"message-ttl": ${seconds}}}]}\n`,
  });
  expect(previewOf([rabbitmq()], deployment(30), deployment(120)).plan.outOfSight).toEqual([
    'a difference is not judged: definitions.json: changed',
  ]);
});

test.each([
  ['', 'NODE_IP_ADDRESS=127.0.0.1', 'NODE_IP_ADDRESS: not set -> 127.0.0.1'],
  ['', 'RABBITMQ_ERLANG_COOKIE=hunter2', 'ERLANG_COOKIE: not set -> ***'],
  [
    'SERVER_START_ARGS="+S 8"',
    'SERVER_START_ARGS="-setcookie hunter2"',
    '-setcookie: not set -> ***',
  ],
  ['', 'SERVER_START_ARGS="+sbwt never"', '+sbwt: not set -> never'],
  ['', 'LOG_BASE=/srv/log', 'can write to /srv/log'],
  ['LOGS=/srv/log/a', 'LOGS=/srv/log/b', undefined],
])('rabbitmq-env.conf, from %j to %j, is not judged as %s', (was, is, words) => {
  const deployment = (heartbeat: number, text: string) => ({
    'rabbitmq.conf': `heartbeat = ${heartbeat}\n`,
    ...(text !== '' && { 'rabbitmq-env.conf': `${text}\n` }),
  });
  const { plan, differences } = previewOf([rabbitmq()], deployment(30, was), deployment(60, is));
  const lines = differences.map(differenceLine).join('\n');
  expect(plan.outOfSight).toHaveLength(words === undefined ? 0 : 1);
  expect(lines).toContain(words ?? 'harmless: rabbitmq-env.conf line 1: LOGS');
  expect(lines).not.toContain('hunter2');
});

test.each([
  [3306, ['edge', 'control-plane']],
  [5672, ['edge']],
])('a change of the proxy at port %i is tested with %j', (port, names) => {
  const on = (topology: Topology) => [
    chaos(topology.name, { title: '', topology, workloads: [], schedule: [], expect: [] }),
  ];
  const sets = { edge: on(edge()), galera: on(galera()), all: on(controlPlane()) };
  const chosen = withExtraSets(sets.edge, sets, {
    baseline: {
      kind: 'folder',
      layer: layerOf('baseline', { 'haproxy.cfg': proxyAt(port, '1h') }),
    },
    candidate: layerOf('candidate', { 'haproxy.cfg': proxyAt(port, '9s') }),
  });
  expect(chosen.map(({ name }) => name)).toEqual(names);
});

test('a change that runs cannot test prevents a pass, and the output does not promise a run for it', () => {
  const cache = (waits: boolean) => ({
    'ceph.conf': `[client]\nrbd cache writethrough until flush = ${waits}\n`,
  });
  const preview = previewOf([ceph()], cache(true), cache(false));
  const words = 'runs cannot test it, because no client dies during a run';
  expect(preview.plan.outOfSight).toEqual([
    expect.stringMatching(/not judged.*rbd_cache_writethrough_until_flush/),
  ]);
  expect(preview.durability).toMatchObject([{ knob: 'rbd_cache_writethrough_until_flush' }]);
  const report = previewReport(preview, { colour: 'no' });
  expect(report).toContain(words);
  expect(report).not.toMatch(/runs will measure/);
});

test('a deployment’s settings for RabbitMQ’s management API do not lock out the status checks', () => {
  const deployment = (seconds: number) => ({
    'rabbitmq.conf': `heartbeat = ${seconds}\nmanagement.path_prefix = /mq\nmanagement.disable_basic_auth = true\n`,
  });
  const { translations } = previewOf([rabbitmq()], deployment(30), deployment(40));
  expect(translations.map(({ setting }) => setting)).toEqual([
    'management.path_prefix',
    'management.disable_basic_auth',
  ]);
});

test('a change that may lose writes does not pass, whichever scenarios are run', () => {
  const deployment = (flush: number) => ({
    'my.cnf': `[mysqld]\ninnodb_flush_log_at_trx_commit = ${flush}\n`,
  });
  expect(previewOf([galera()], deployment(1), deployment(2)).plan.outOfSight).toEqual([
    expect.stringMatching(
      /^innodb_flush_log_at_trx_commit 1 -> 2: may lose .* no run has shown this$/,
    ),
  ]);
});

const withGrace = (before: number, after: number) => {
  const deployment = (grace: number) => ({
    'ceph.conf': `[global]\nosd heartbeat grace = ${grace}\n`,
  });
  return prepareGate({
    scenarios: [
      chaos('hangs', {
        title: '',
        topology: ceph(),
        workloads: [objects()],
        expect: [],
        schedule: [at(0, pause({ lasts: 10_000 }), service('osd', role('replica')))],
      }),
    ],
    baseline: { kind: 'folder', layer: layerOf('baseline', deployment(before)) },
    candidate: layerOf('candidate', deployment(after)),
    budgetMs: undefined,
    reports: folder,
    again: '',
    pairs: 1,
    seed: 1,
    margin: defaultMargin,
  });
};

test('a fault that ends before the baseline detects it is made longer and run first', () => {
  const { preview, armOf } = withGrace(20, 90);
  expect(preview.plan.scenarios).toEqual(['hangs-fault-1', 'hangs']);
  // The predicted maximum is 35.4 s, and the margin is 25 %.
  expect(
    readScenario(armOf({ scenario: 'hangs-fault-1', arm: 'candidate' }).scenario.file ?? ''),
  ).toMatchObject({
    schedule: [{ fault: { kind: 'pause', lastsMs: 48_000 } }],
    expect: [{ measure: 'rto.all', atMost: 44_250, workload: 'objects' }],
  });
});

test.each([
  ['is faster', 90, 20],
  ['would take too long to show', 600, 900],
])('no fault is added for a candidate that %s', (_, before, after) => {
  expect(withGrace(before, after).preview.plan.scenarios).toEqual(['hangs']);
});

const nginx = (more = '') =>
  `events { }\nhttp {\n${more}\ninclude /etc/nginx/conf.d/*.conf;\ninclude /etc/nginx/sites-enabled/*;\n}\n`;
const nginxServer = (more = '') => ({
  'etc/nginx/nginx.conf': nginx(more),
  'etc/nginx/sites-enabled/api': 'server { listen 5000; location / { uwsgi_pass 127.0.0.1:1; } }\n',
});

test('a log format that the files do not define is not judged', () => {
  expect(() =>
    previewOf([edge()], { 'nginx.conf': nginx() }, { 'nginx.conf': nginx('access_log /a main;') }),
  ).toThrow(/not judged.*access_log/);
});

test('a server for nginx’s status page does not replace the main server', () => {
  const status = 'server { listen 127.0.0.1:8081; location /status { stub_status; } }\n';
  const after = { ...nginxServer('server_tokens off;'), 'etc/nginx/conf.d/status.conf': status };
  const { differences } = previewOf([edge()], nginxServer(), after);
  const exercised = differences.filter(({ status }) => status === 'exercised');
  expect(exercised).toMatchObject([{ setting: 'http: server_tokens' }]);
  expect(new Set(notJudged(differences).map(({ file }) => file))).toEqual(
    new Set(['etc/nginx/conf.d/status.conf']),
  );
});

test.each([
  ['/dev/shm/mysql', 'fail'],
  ['/runs/mysql', undefined],
])('moving the data to %s, together with another change: %s at once', (datadir, verdict) => {
  const deployment = (path: string, most: number) => ({
    'my.cnf': `[mysqld]\ndatadir = ${path}\nmax_connections = ${most}\n`,
  });
  const preview = previewOf([galera()], deployment('/srv/mysql', 60), deployment(datadir, 70));
  expect(untestableRegression(preview)?.verdict).toBe(verdict);
});

test('a separate cache for each Keystone does not pass', () => {
  const deployment = (backend: string) => ({ 'keystone.conf': `[cache]\nbackend = ${backend}\n` });
  const { plan } = previewOf(
    [controlPlane()],
    deployment('oslo_cache.memcache_pool'),
    deployment('dogpile.cache.memory'),
  );
  expect(plan.outOfSight).toContainEqual(expect.stringContaining('other nodes do not share'));
});

test('runs include what a deployment’s location / adds to its responses', () => {
  const deployment = (line: string) => ({
    'nginx.conf': nginx(`server { listen 80; location / { proxy_pass http://10.0.0.1; ${line} } }`),
  });
  const { plan, settings } = previewOf(
    [edge()],
    deployment(''),
    deployment('add_header X-Frame-Options DENY;'),
  );
  expect(plan.outOfSight).toEqual([]);
  expect(settings).toMatchObject([{ after: expect.stringContaining('X-Frame-Options') }]);
});

const one = {
  'haproxy.cfg': `defaults\n  timeout client 1m\n  timeout server 1m\n  timeout connect 5s\n${web(':80', 'roundrobin')}`,
};
const withApi = (options: string) => ({
  'haproxy.cfg': `${one['haproxy.cfg']}listen api\n  bind :9311\n  server a 10.0.0.2:9311 ${options}\n`,
});

test.each([
  ['comes at a new port', one, withApi('check'), 'unknown'],
  ['goes', withApi('check'), one, 'unknown'],
  ['begins to send its header', withApi('check'), withApi('check send-proxy'), 'fail'],
])('a proxy that no run uses %s', (_, before, after, verdict) => {
  expect(() => previewOf([edge()], before, after)).toThrow(expect.objectContaining({ verdict }));
});

test('a partition in which the candidate may lose writes lasts until the baseline has detected it', () => {
  const deployment = (handling: string) => ({
    'rabbitmq.conf': `net_ticktime = 60\ncluster_partition_handling = ${handling}\n`,
  });
  const { preview, armOf } = prepareGate({
    scenarios: [
      chaos('cut', {
        title: '',
        topology: rabbitmq(),
        workloads: [queue()],
        expect: [nothingLost],
        schedule: [at(0, partition({ lasts: 18_000 }), role('primary'))],
      }),
    ],
    baseline: { kind: 'folder', layer: layerOf('baseline', deployment('pause_minority')) },
    candidate: layerOf('candidate', deployment('autoheal')),
    budgetMs: undefined,
    reports: folder,
    again: '',
    pairs: 1,
    seed: 1,
    margin: defaultMargin,
  });
  expect(preview.plan.scenarios).toEqual(['cut-fault-1', 'cut']);
  const added = readScenario(
    armOf({ scenario: 'cut-fault-1', arm: 'candidate' }).scenario.file ?? '',
  );
  expect(added.expect).toEqual([nothingLost]);
  expect(added.schedule[0]?.fault.lastsMs).toBeGreaterThan(75_000);
});

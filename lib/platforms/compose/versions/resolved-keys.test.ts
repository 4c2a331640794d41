import { expect, test } from 'vitest';
import { ownNaming } from '../project/fingerprint.ts';
import { literalProject, literalRead } from '../testing/literal-project.ts';
import { resolvedDifferences } from './resolved-keys.ts';

type Settings = Readonly<Record<string, unknown>>;

const volume = (source: string, target = '/data') => ({
  type: 'volume',
  source,
  target,
  volume: {},
});
const bind = (source: string, more: Settings = {}) => ({
  type: 'bind',
  source,
  target: '/conf',
  bind: { create_host_path: true, ...more },
});

/** `top` has the project's other sections, and `client` the settings of a client service. */
function armOf({ top = {}, client = {}, more = {}, ...db }: Record<string, Settings | unknown>) {
  const project = literalProject(
    {
      db: { image: 'db:1', volumes: [volume('data')], ...db },
      load: { image: 'load:1', ...Object(client) },
      ...Object(more),
    },
    { volumes: { data: { name: 'shop_data' } }, ...Object(top) },
  );
  const { source } = literalRead(project);
  const placement = { machines: {}, clients: ['load'] };
  return { source, project, placement, naming: ownNaming(source) };
}

const compare = (before: Settings, after: Settings) =>
  resolvedDifferences(armOf(before), armOf(after));

const statuses = (before: Settings, after: Settings) => [
  ...new Set(compare(before, after).differences.map(({ status }) => status)),
];

const network = (settings: Settings) => ({ top: { networks: { default: settings } } });
const data = (settings: Settings) => ({ top: { volumes: { data: settings } } });

test.for<[string, Settings, Settings]>([
  ['a published port', { ports: [{ target: 1 }] }, { ports: [{ target: 1, host_ip: '::1' }] }],
  ['a log driver', {}, { logging: { driver: 'syslog' } }],
  [
    'the log driver of a run',
    { logging: { driver: 'local' } },
    { logging: { driver: 'json-file' } },
  ],
  ['a name server', {}, { dns: ['192.0.2.1'] }],
  ['the order of name servers', { dns: ['a', 'b'] }, { dns: ['b', 'a'] }],
  ['privileged', { privileged: true }, {}],
  ['one of two capabilities', {}, { cap_add: ['NET_ADMIN', 'SYS_ADMIN'] }],
  ['a privileged hook', {}, { post_start: [{ command: ['x'], privileged: true }] }],
  ['the name of a container', { container_name: 'a' }, { container_name: 'b' }],
  ['host networking', { network_mode: 'host' }, { network_mode: 'bridge' }],
  ['an external volume', {}, data({ external: true, name: 'shop_data' })],
  ['the driver of a volume', {}, data({ driver_opts: { type: 'nfs', device: ':/x' } })],
  [
    'another missing folder that is only read',
    { volumes: [{ ...bind('/srv/a'), read_only: true }] },
    { volumes: [{ ...bind('/srv/b'), read_only: true }] },
  ],
  ['an option of a mount', { volumes: [bind('/a', { selinux: 'z' })] }, { volumes: [bind('/a')] }],
  ['an internal network', network({}), network({ internal: true })],
  ['the name of a network', network({ name: 'a' }), network({ name: 'b' })],
  ['a tag of a build', { build: {} }, { build: { tags: ['db:2'] } }],
  ['the health check of a client', {}, { client: { healthcheck: { test: ['CMD', 'x'] } } }],
])('a change of %s is not judged', ([, before, after]) => {
  expect(statuses(before, after)).toEqual(['not judged']);
  expect(statuses(after, before)).toEqual(['not judged']);
});

test.for<[string, Settings, Settings]>([
  ['the name of a volume', {}, data({ name: 'data' })],
  ['another volume for the data', {}, { volumes: [volume('new')] }],
  ['another empty folder', { volumes: [bind('/srv/a')] }, { volumes: [bind('/srv/b')] }],
  ['a folder in place of a volume', {}, { volumes: [{ ...bind('/srv/a'), target: '/data' }] }],
  ['a variable', {}, { environment: { TZ: 'UTC' } }],
  ['a security option', {}, { security_opt: ['no-new-privileges'] }],
  ['a command', { command: null }, { command: ['x', 'x'] }],
  ['a health check', { healthcheck: { interval: '3s' } }, { healthcheck: { interval: '1s' } }],
  ['an image', {}, { image: 'db:2' }],
  ['a build', { build: { args: { A: '1' } } }, { build: { args: { A: '2' } } }],
  ['a capability that a run grants', {}, { cap_add: ['NET_ADMIN'] }],
  ['a host name', {}, { hostname: 'db' }],
  ['an alias', {}, { networks: { default: { aliases: ['primary'] } } }],
  ['a subnet', network({ ipam: {} }), network({ ipam: { config: [{ subnet: '10.1.0.0/24' }] } })],
  ['the MTU', network({}), network({ driver_opts: { 'com.docker.network.driver.mtu': '1400' } })],
  ['the replicas', { deploy: { replicas: 3 } }, { deploy: { replicas: 1 } }],
  ['a dependency', {}, { depends_on: { load: { condition: 'service_started' } } }],
  ['one more mount', {}, { volumes: [volume('data'), bind('/a'), volume('logs', '/logs')] }],
  ['one more service', {}, { more: { cache: { image: 'cache:1', hostname: 'cache' } } }],
  ['a volume in memory', {}, data({ driver_opts: { type: 'tmpfs', device: 'tmpfs' } })],
  [
    'a secret',
    {},
    {
      secrets: [{ source: 'key', target: '/run/secrets/key' }],
      top: { secrets: { key: { name: 'shop_key', file: '/srv/shop/key' } } },
    },
  ],
])('a change of %s is exercised', ([, before, after]) => {
  expect(statuses(before, after)).toEqual(['exercised']);
  expect(statuses(after, before)).toEqual(['exercised']);
});

test('runs are needed if any part of a change reaches them', () => {
  expect(compare({}, { ports: [{ target: 1 }] }).changesRuns).toBe(false);
  expect(compare({}, { cap_add: ['NET_ADMIN', 'SYS_ADMIN'] })).toMatchObject({
    differences: [{ setting: 'services.db.cap_add', status: 'not judged' }],
    changesRuns: true,
  });
});

test('a label needs no run', () => {
  expect(compare({}, { labels: { team: 'db' } })).toMatchObject({
    differences: [{ setting: 'services.db.labels', status: 'harmless' }],
    changesRuns: false,
  });
});

test('labels of several containers need a run, because `up` recreates them at once', () => {
  const labels = { team: 'db' };
  const changes = [
    compare({}, { labels, client: { labels } }),
    compare({ deploy: { replicas: 3 } }, { labels, deploy: { replicas: 3 } }),
  ];
  for (const { differences, changesRuns } of changes) {
    expect(new Set(differences.map(({ status }) => status))).toEqual(new Set(['exercised']));
    expect(changesRuns).toBe(true);
  }
});

test('a label is not judged if a proxy outside the project can reach its service', () => {
  const outside = network({ name: 'proxy', external: true });
  expect(statuses(outside, { ...outside, labels: { 'traefik.enable': 'false' } })).toEqual([
    'not judged',
  ]);
});

test.for<[string | undefined, Settings, string]>([
  ['9121', {}, 'exercised'],
  [undefined, {}, 'exercised'],
  ['6379', {}, 'not judged'],
  ['6000-7000', {}, 'not judged'],
  ['9121', { privileged: true }, 'not judged'],
])('a new service with the port %s and %j is %s', ([published, more, status]) => {
  const db = { ports: [{ target: 6379, published: '6379' }] };
  const metrics = {
    image: 'metrics:1',
    container_name: 'metrics',
    ports: [{ target: 9121, ...(published && { published }) }],
    ...more,
  };
  expect(statuses(db, { ...db, more: { metrics } })).toEqual([status]);
});

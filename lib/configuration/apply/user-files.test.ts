import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { controlPlane } from '../../clusters/built-in/control-plane/topology.ts';
import { edge } from '../../clusters/built-in/edge/topology.ts';
import { galera } from '../../clusters/built-in/galera/topology.ts';
import { readSentinelFiles } from '../../clusters/built-in/redis/config/parse.ts';
import { redisSentinel } from '../../clusters/built-in/redis/topology.ts';
import { twemproxy } from '../../clusters/built-in/twemproxy/topology.ts';
import { withProfile } from '../../clusters/config-files/profiles.ts';
import { configTexts } from '../../clusters/config-files/read.ts';
import { configFiles } from '../../model/scenario/copied-files.ts';
import { ownFiles } from '../files.ts';
import { translatedIn, withOperatorsFiles } from './user-files.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'cache'));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const scenario = () => ({
  name: 's',
  title: 's',
  topology: galera({ nodes: 3 }),
  workloads: [],
  schedule: [],
  expect: [],
});

const own = (files: Record<string, string | Buffer>) => {
  const made = mkdtempSync(join(folder, 'own-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(made, name)), { recursive: true });
    writeFileSync(join(made, name), text);
  }
  return made;
};

test('host-specific settings are translated, and the rest goes to the machines unchanged', () => {
  const made = own({
    'my.cnf': '[mysqld]\nbind-address = 10.0.0.5\nmax_connections = 300\n',
    'key.bin': Buffer.from([0, 255, 1]),
  });
  chmodSync(join(made, 'key.bin'), 0o755);
  const { topology } = withOperatorsFiles(scenario(), { galera: made });
  const files = configFiles(topology.machines[0]?.services[0]?.config);
  const textOf = (name: string) =>
    readFileSync(files.find(({ target }) => target.endsWith(name))?.source ?? '', 'latin1');
  expect(textOf('my.cnf')).toBe('[mysqld]\n\nmax_connections = 300\n');
  expect(textOf('key.bin')).toBe('\0\u00ff\u0001');
  const script = files.find(({ target }) => target.endsWith('key.bin'))?.source ?? '';
  expect(statSync(script).mode & 0o777).toBe(0o755);
  expect(topology.settings['config of galera']).toBe(made);
  expect(translatedIn(topology.settings)).toEqual([
    'not judged: my.cnf line 2: bind_address: 10.0.0.5 (the run leaves it out, or uses its own value).',
  ]);
  expect(readdirSync(join(folder, 'cache', 'blackstart', 'files'))).toHaveLength(1);
});

test('the user’s files are read after the scenario’s own, whatever their names', () => {
  const made = own({ '60-galera.cnf': '[mysqld]\nmax_connections = 300\n' });
  const { topology } = withOperatorsFiles(scenario(), { galera: made });
  const files = configFiles(topology.machines[0]?.services[0]?.config);
  expect(files.map(({ target }) => target.split('/').at(-1)).toSorted()).toEqual([
    'galera.cnf',
    'zz-60-galera.cnf',
  ]);
});

test('machines get the included files, also translated', () => {
  const made = own({
    'redis.conf': 'include /etc/redis/site.conf\n',
    'site.conf': 'requirepass geheim\nappendfsync always\n',
    'sentinel.conf': 'sentinel monitor os 10.0.0.1 6379 2\ninclude /etc/redis/times.conf\n',
    'times.conf': 'sentinel down-after-milliseconds os 7000\n',
  });
  const { topology } = withOperatorsFiles(
    { ...scenario(), topology: redisSentinel() },
    { redis: made },
  );
  const { overlays = [] } = topology.machines[0]?.services[0]?.config ?? {};
  const texts = configTexts(overlays);
  expect(texts.get('included/etc/redis/site.conf')).toBe('\nappendfsync always\n');
  const [time] = readSentinelFiles(texts).settings.slice(-1);
  expect([time?.section, time?.value]).toEqual(['mymaster', '7000']);
  // Translated files do not change if they are given again.
  const again = withOperatorsFiles(
    { ...scenario(), topology: redisSentinel() },
    { redis: overlays.at(-1) ?? '' },
  );
  expect(again.topology.machines[0]?.services[0]?.config?.overlays).toEqual(overlays);
});

test('machines read the user’s folders in include order', () => {
  const made = own({
    'my.cnf': '!includedir /etc/mysql/mariadb.conf.d/\n!includedir /etc/mysql/conf.d/\n',
    'conf.d/99-fast.cnf': '[mysqld]\ninnodb_flush_log_at_trx_commit = 0\n',
    'mariadb.conf.d/60-galera.cnf': '[mysqld]\ninnodb_flush_log_at_trx_commit = 1\n',
  });
  const { topology } = withOperatorsFiles(scenario(), { galera: made });
  const files = configFiles(topology.machines[0]?.services[0]?.config);
  const names = files.map(({ target }) => target.split('/').at(-1) ?? '').toSorted();
  expect(names).toEqual([
    'galera.cnf',
    'my.cnf',
    'zz-mariadb.conf.d-60-galera.cnf',
    'zz-zz-conf.d-99-fast.cnf',
  ]);
});

test('included files are inlined for the machines, also through an absolute symlink', () => {
  const made = own({
    'nginx.conf': 'events {}\nhttp {\n  include /etc/nginx/web;\n}\n',
    'web.conf': 'server {\n  listen 10.0.0.5:80;\n  keepalive_timeout 7s;\n}\n',
  });
  symlinkSync('/etc/nginx/web.conf', join(made, 'web'));
  const { topology } = withOperatorsFiles({ ...scenario(), topology: edge() }, { edge: made });
  const files = configFiles(topology.machines[0]?.services[0]?.config);
  const nginx = files.find(({ target }) => target.endsWith('/nginx.conf'))?.source ?? '';
  expect(readFileSync(nginx, 'utf8')).toContain('keepalive_timeout 7s;');
  expect(translatedIn(topology.settings).join()).toContain(
    'not judged: web line 2: http / server: listen: 10.0.0.5:80',
  );
});

test('files without host-specific settings are used in place', () => {
  const made = own({ 'my.cnf': '[mysqld]\nmax_connections = 300\n' });
  const { topology } = withOperatorsFiles(scenario(), { galera: made });
  expect(topology.machines[0]?.services[0]?.config?.overlays).toEqual([made]);
});

test('unrecognized and unreadable files are rejected, and all of them are named', () => {
  const run = (files: Record<string, string | Buffer>) => () =>
    withOperatorsFiles(scenario(), { galera: own(files) });
  expect(run({ 'ZZ-SITE.CNF': '' })).toThrow('found ZZ-SITE.CNF in');
  expect(run({ 'ZZ-SITE.CNF': '', 'a.cnf': '' })).toThrow('found ZZ-SITE.CNF in');
  expect(run({ 'a.cnf': 'x = “0”', 'b.cnf': 'a\0' })).toThrow(
    /a\.cnf line 1: expected " or .*\n.*b\.cnf line 1: expected text, found a NUL byte/,
  );
});

test('a dangling symlink is rejected if a product would read it, and otherwise left out', () => {
  const made = own({ 'a.cnf': '[mysqld]\nmax_connections = 300\n' });
  symlinkSync('/nowhere/notes', join(made, 'notes'));
  const { topology } = withOperatorsFiles(scenario(), { galera: made });
  const files = configFiles(topology.machines[0]?.services[0]?.config);
  expect(files.some(({ target }) => target.endsWith('notes'))).toBe(false);
  symlinkSync('b.cnf', join(made, 'b.cnf'));
  expect(() => withOperatorsFiles(scenario(), { galera: made })).toThrow(
    'b.cnf: broken symbolic link',
  );
});

test.each([
  ['line ends of old Macs', Buffer.from('[mysqld]\rmax_connections = 300\r')],
  ['UTF-16', Buffer.from('\ufeff[mysqld]\r\nmax_connections = 300\r\n', 'utf16le')],
])('machines get plain text for a file with %s', (_, bytes) => {
  const { topology } = withOperatorsFiles(scenario(), { galera: own({ 'a.cnf': bytes }) });
  const files = configFiles(topology.machines[0]?.services[0]?.config);
  const texts = files.map(({ source }) => readFileSync(source, 'utf8'));
  expect(texts).toContain('[mysqld]\nmax_connections = 300\n');
});

test.each(['max_connections = 300', 'wsrep_node_address = 192.0.2.7'])(
  'machines get the bytes of a Latin-1 comment above %s',
  (setting) => {
    const bytes = Buffer.from(`[mysqld]\r\n# Größe\r\n${setting}\r\n`, 'latin1');
    const { topology } = withOperatorsFiles(scenario(), { galera: own({ 'a.cnf': bytes }) });
    const files = configFiles(topology.machines[0]?.services[0]?.config);
    const texts = files.map(({ source }) => readFileSync(source, 'latin1'));
    expect(texts.join('')).toContain('[mysqld]\n# Größe\n');
  },
);

const cloud = () => ({
  ...scenario(),
  topology: controlPlane({ services: 'all', profile: 'hardened' }),
});

test('OpenStack services get the files that they read as plain text, and the other files are listed', () => {
  const openstack = own({
    'nova/nova.conf': Buffer.from('\ufeff[DEFAULT]\r\nreport_interval = 5\r\n', 'utf16le'),
    'nova/cinder.conf': '',
  });
  const configured = withOperatorsFiles(withProfile(cloud(), 'kolla'), { openstack });
  const files = ownFiles(configured);
  expect(files.get('openstack/nova/nova.conf')).toBe('[DEFAULT]\nreport_interval = 5\n');
  expect([...files.keys()].filter((path) => path.includes('common.conf.d'))).toEqual([
    'openstack/common.conf.d/kolla.conf',
  ]);
  expect(translatedIn(configured.topology.settings)).toEqual([
    'not judged: nova/cinder.conf: left out (no run uses this file).',
  ]);
});

test('a folder without any file that they read is rejected', () => {
  expect(() => withOperatorsFiles(cloud(), { openstack: own({ 'mine.conf': '' }) })).toThrow(
    /expected a file that it reads in .*, found mine.conf/,
  );
});

test('that also holds if the first service of the system has no files', () => {
  const scenario = { ...cloud(), topology: twemproxy() };
  expect(() => withOperatorsFiles(scenario, { twemproxy: own({ 'nutcracker.yaml': '' }) })).toThrow(
    /expected a file that it reads in .*, found nutcracker.yaml/,
  );
});

test('an option that the run leaves out is reported, even if the rest of its line stays', () => {
  const made = mkdtempSync(join(folder, 'site-'));
  writeFileSync(
    join(made, 'haproxy.cfg'),
    'resolvers dns\n  nameserver a 10.0.0.53:53\nlisten web\n  mode http\n  bind :80\n  server a web.example:80 check inter 3s resolvers dns\n',
  );
  const { topology } = withOperatorsFiles({ ...scenario(), topology: edge() }, { edge: made });
  const lines = translatedIn(topology.settings).join('\n');
  expect(lines).toContain(
    'not judged: haproxy.cfg line 2: resolvers dns: nameserver: a 10.0.0.53:53',
  );
  expect(lines).toContain('not judged: haproxy.cfg line 6: listen web: server resolvers: dns');
  expect(lines).not.toContain('inter');
});

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readLayer } from '../configuration/layer.ts';
import { chaos } from '../core/chaos.ts';
import { controlPlane } from '../systems/control-plane/index.ts';
import { armsOf } from './arms.ts';
import { NothingToTell } from './nothing-to-tell.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const SITE = {
  'haproxy.cfg': 'listen db\n  bind 10.0.0.10:3306\n  server a 10.0.0.1:3306 check\n',
  'keepalived.conf':
    'vrrp_instance a {\n interface eth1\n virtual_router_id 7\n virtual_ipaddress {\n  10.0.0.10/24\n }\n}\n',
  'my.cnf': '[mysqld]\nport = 3306\nwsrep_sst_method = mariabackup\nwsrep_sst_auth = sst:geheim\n',
  'memcached.conf': '-p 11211\n',
  'keystone.conf':
    '[database]\nconnection = mysql+pymysql://k:geheim@10.0.0.10/k\n[cache]\nmemcache_servers = 10.0.0.1:11211\n',
  'redis.conf': 'masteruser repl\nuser repl on >geheim +psync +replconf +ping\n',
  'ceph.conf': '[global]\nmon host = [v2:10.0.0.1:3300]\npublic network = 10.0.0.0/24\n',
};

const topology = controlPlane({ storage: 'ceph' });
const scenario = chaos('all', { title: '', topology, workloads: [], schedule: [], expect: [] });

/** What the gate says at once where these words are replaced in all files. */
function said(was: string, is: string): string {
  const layer = (name: string, words: string) => {
    mkdirSync(join(folder, name));
    for (const [file, text] of Object.entries(SITE)) {
      writeFileSync(join(folder, name, file), text.replaceAll(was, words));
    }
    return readLayer(`--${name}`, join(folder, name));
  };
  try {
    const baseline = { kind: 'folder', layer: layer('baseline', was) } as const;
    armsOf([scenario], { baseline, candidate: layer('candidate', is) });
    return 'runs';
  } catch (error) {
    if (!(error instanceof NothingToTell)) throw error;
    return `${error.verdict}: ${error.message}`;
  }
}

test.each([
  ['-p 11211', '-p 11212', 'but keystone/keystone.conf still has 11211'],
  ['port = 3306', 'port = 3307', 'but edge/haproxy.cfg still has 3306'],
  ['10.0.0.10/24', '10.0.0.20/24', 'at no address that keepalived holds: none -> 3306'],
  ['bind 10.0.0.10', 'bind 10.0.0.20', 'at no address that keepalived holds: none -> 3306'],
  ['10.0.0.0/24', '10.0.1.0/24', 'monitors outside public_network: none -> some'],
  ['connection =', '#', 'mysql+pymysql -> none'],
  ['pymysql', 'pymsql', 'mysql+pymysql -> mysql+pymsql'],
  ['k:geheim', 'k:x$$geheim', 'stands for another option: no -> yes'],
  ['[mysqld]', '[mysqld]\nrequire-secure-transport = ON', 'clients must use TLS'],
  ['[mysqld]', '[mysqld]\nproxy-protocol-networks = *', 'proxies may send their header'],
  ['+psync ', '', 'what replicas may do'],
  ['wsrep_sst_auth', '#', 'mariabackup without a login: no -> yes'],
])('%s -> %s does not pass as a matter of the site', (was, is, words) => {
  const found = said(was, is);
  expect(found).toMatch(/^unknown: /);
  expect(found).toContain(words);
  expect(found).not.toContain('geheim');
});

test.each([
  ['11211', '11212', /^pass: .*\n {2}of a site, and changed .*memcache_servers/],
  ['10.0.0.', '10.7.0.', /^pass: .*\n.*public_network/],
  ['geheim', 'anders', /^pass: [^\n]*$/],
])('%s -> %s in all files passes', (was, is, words) => {
  expect(said(was, is)).toMatch(words);
});

test('a Redis whose files move into memory fails', () => {
  expect(said('masteruser repl', 'dir /run/redis\nmasteruser repl')).toContain('/run is in memory');
});

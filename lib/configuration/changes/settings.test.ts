import { describe, expect, test } from 'vitest';
import { changedSettings, maskedSettings, settingsIn } from './settings.ts';

/** What differs between two texts of one file. */
const changes = (path: string, before: string, after: string) =>
  changedSettings(settingsIn(new Map([[path, before]])), settingsIn(new Map([[path, after]])));

describe('one changed setting gives one difference', () => {
  test.each<
    [string, string, string, string, readonly [string, string | undefined, string | undefined]]
  >([
    [
      'of MariaDB, however it is spelt',
      'galera/node.cnf',
      '[mariadbd]\nmax_connections=1',
      '[mariadbd]\n# more\nmax-connections = 2',
      ['galera: max_connections', '1', '2'],
    ],
    [
      'of Galera’s provider, among others',
      'galera/node.cnf',
      '[mysqld]\nwsrep_provider_options = "gcache.size=64M; evs.suspect_timeout=PT5S"',
      '[mysqld]\nwsrep_provider_options = "gcache.size=64M; evs.suspect_timeout=PT30S"',
      ['galera: evs.suspect_timeout', 'PT5S', 'PT30S'],
    ],
    [
      'of Sentinel, about a master',
      'redis/sentinel.conf',
      'sentinel monitor mymaster redis-1 6379 2\nport 1',
      'sentinel monitor mymaster redis-1 6379 3\nport 1',
      ['sentinel: mymaster: sentinel monitor', 'redis-1 6379 2', 'redis-1 6379 3'],
    ],
    [
      'of servers that are alike',
      'edge/haproxy.cfg',
      'backend web\n  server edge-1 edge-1:80 check\n  server edge-2 edge-2:80 check',
      'backend web\n  server edge-1 edge-1:80\n  server edge-2 edge-2:80',
      ['haproxy.cfg: backend web: server edge-# check', '', undefined],
    ],
    [
      'of what holds for all servers',
      'edge/haproxy.cfg',
      'backend web\n  default-server inter 1s fall 3 on-marked-down shutdown-sessions',
      'backend web\n  default-server inter 1s fall 30 on-marked-down shutdown-sessions',
      ['haproxy.cfg: backend web: default-server fall', '3', '30'],
    ],
    [
      'of a block that goes',
      'edge/keepalived.conf',
      'vrrp_instance edge {\n  priority 1\n  track_script {\n    haproxy\n  }\n}',
      'vrrp_instance edge {\n  priority 1\n}',
      ['keepalived.conf: vrrp_instance edge / track_script: haproxy', '', undefined],
    ],
    [
      'of nginx',
      'edge/nginx.conf',
      'http {\n  keepalive_timeout 30s;\n}',
      'http {\n  keepalive_timeout 65s;\n}',
      ['nginx.conf: http: keepalive_timeout', '30s', '65s'],
    ],
    [
      'of Ceph, with blanks or without',
      'ceph/ceph.conf',
      '[mon]\nmon_lease = 2',
      '[mon]\nmon lease = 30',
      ['ceph: mon: mon_lease', '2', '30'],
    ],
    [
      'of memcached',
      'memcached/memcached.conf',
      '-m 64\n-c 5',
      '-m 64\n-c 6',
      ['memcached: -c', '5', '6'],
    ],
  ])('%s', (_, path, before, after, [where, was, is]) => {
    expect(changes(path, before, after)).toEqual([{ where, before: was, after: is }]);
  });
});

test('two changed settings give two differences', () => {
  const found = changes('redis/redis.conf', 'hz 10\ntimeout 0', 'hz 20\ntimeout 1');
  expect(found.map(({ where }) => where)).toEqual(['redis: hz', 'redis: timeout']);
});

test('two different changes to the servers of a backend give two differences', () => {
  const before = 'backend web\n server edge-1 a check\n server edge-2 b check';
  const after = 'backend web\n server edge-1 a\n server edge-2 b check backup';
  expect(changes('edge/haproxy.cfg', before, after)).toHaveLength(2);
});

test('comments, whitespace and the order of lines are not changes', () => {
  expect(changes('rabbitmq/x.conf', 'a = 1\nb = 2', '# why\nb=2\n\na   = 1')).toEqual([]);
});

test('an override in a later file changes the setting and does not add one', () => {
  const own = [['redis/redis.conf', 'appendfsync everysec']] as const;
  const before = settingsIn(new Map(own));
  const after = settingsIn(new Map([['redis/redis-more.conf', 'appendfsync no'], ...own]));
  expect(changedSettings(before, after)).toEqual([
    { where: 'redis: appendfsync', before: 'everysec', after: 'no' },
  ]);
});

test('Redis and Sentinel can have settings of the same name', () => {
  const files = new Map([
    ['redis/redis.conf', 'port 6379'],
    ['redis/sentinel.conf', 'port 26379'],
  ]);
  expect([...settingsIn(files)]).toEqual([
    ['redis: port', '6379'],
    ['sentinel: port', '26379'],
  ]);
});

test('setting a product’s default is no change, and the default applies if a setting is removed', () => {
  expect(changes('galera/my.cnf', '[mysqld]', '[mysqld]\nmax_connections = 151')).toEqual([]);
  expect(changes('ceph/ceph.conf', '[osd]', '[osd]\nosd heartbeat grace = 20')).toEqual([]);
  expect(changes('galera/my.cnf', '[mysqld]\nmax_connections = 2', '[mysqld]')).toEqual([
    { where: 'galera: max_connections', before: '2', after: '151', byDefault: 'after' },
  ]);
});

test('the default of one daemon type differs from a global value', () => {
  const all = '[global]\nosd heartbeat grace = 6\n';
  expect(changes('ceph/ceph.conf', all, `${all}[osd]\nosd heartbeat grace = 20`)).toEqual([
    { where: 'ceph: osd: osd_heartbeat_grace', before: '6', after: '20' },
  ]);
  expect(changes('ceph/ceph.conf', all, `${all}[osd]\nosd heartbeat grace = 6`)).toEqual([]);
  const haproxy = 'global\n  maxconn 5\nfrontend f\n  bind :1\n';
  expect(changes('edge/haproxy.cfg', haproxy, `${haproxy}  maxconn 5`)).toHaveLength(1);
});

test('secrets are masked in displayed settings', () => {
  const files = new Map([
    [
      'edge/haproxy.cfg',
      'userlist u\n user al password TOPSECRET\nfrontend f\n stats auth al:TOPSECRET',
    ],
    ['edge/keepalived.conf', 'vrrp_instance a {\n authentication {\n  auth_pass TOPSECRET\n }\n}'],
    ['galera/my.cnf', '[mysqld]\nwsrep_sst_auth = al:TOPSECRET\nmax_connections = 2'],
    ['redis/redis.conf', 'requirepass TOPSECRET\nuser al on >TOPSECRET ~*'],
    ['redis/sentinel.conf', 'sentinel auth-pass mymaster TOPSECRET'],
    ['rabbitmq/rabbitmq.conf', 'default_pass = TOPSECRET'],
    ['keystone/keystone.conf', '[database]\nconnection = mysql+pymysql://al:TOPSECRET@db/keystone'],
  ]);
  const changed = maskedSettings(changedSettings(new Map(), settingsIn(files)));
  expect(changed).toHaveLength(10);
  expect(JSON.stringify(changed)).not.toContain('TOPSECRET');
  expect(changed).toContainEqual({
    where: 'galera: max_connections',
    before: '151',
    after: '2',
    byDefault: 'before',
  });
});

test('secrets are also masked in misspelled settings, and if the name itself is the secret', () => {
  const files = new Map([
    ['edge/haproxy.cfg', 'frontend f\n http-request set-header X-Api-Key TOPSECRET'],
    ['galera/my.cnf', '[mysqld]\nwsrep_sst_auth al:TOPSECRET\n[client]\npassword TOPSECRET'],
    [
      'redis/redis.conf',
      'rename-command CONFIG TOPSECRET\nloadmodule /x.so a\nloadmodule /y.so TOPSECRET',
    ],
    ['redis/sentinel.conf', 'sentinel auth-pas mymaster TOPSECRET'],
    ['rabbitmq/rabbitmq.conf', 'default_pass TOPSECRET'],
    [
      'keystone/keystone.conf',
      '[DEFAULT]\nadmin_token TOPSECRET\ntransport_url rabbit://u:TOPSECRET@h/',
    ],
    ['ceph/ceph.conf', '[client.admin]\nkey = TOPSECRET'],
  ]);
  const changed = maskedSettings(changedSettings(new Map(), settingsIn(files)));
  expect(JSON.stringify(changed)).not.toContain('TOPSECRET');
  expect(changed).toContainEqual({
    where: 'rabbitmq: rabbitmq.conf line 1, not understood',
    before: undefined,
    after: '***',
  });
});

/**
 * Sentinel and Redis rewrite their own files. See rewriteConfig in src/config.c of Redis 7.0,
 * rewriteConfigSentinelOption and initSentinelConfig in src/sentinel.c, and the command-line
 * options.
 */
test('a file that its program has rewritten has the same settings as before', () => {
  const output =
    'sentinel monitor mymaster redis-1 6379 2\nsentinel failover-timeout mymaster 9000\n';
  const atDefault = [
    'deny-scripts-reconfig yes',
    'resolve-hostnames no',
    'announce-hostnames no',
    'down-after-milliseconds mymaster 30000',
    'parallel-syncs mymaster 1',
    'master-reboot-down-after-period mymaster 0',
  ].map((line) => `sentinel ${line}`);
  const written = ['latency-tracking-info-percentiles 50 99 99.9', 'protected-mode no'];
  const change = (path: string, before: string, more: readonly string[]) =>
    changes(path, before, `${before}# Generated by CONFIG REWRITE\n${more.join('\n')}\n`);
  expect(change('redis/sentinel.conf', output, [...written, ...atDefault])).toEqual([]);
  const saves = ['save 3600 1', 'save 300 100', 'save 60 10000'];
  expect(
    change('redis/redis.conf', 'appendonly yes\n', [...written.slice(0, 1), ...saves]),
  ).toEqual([]);
});

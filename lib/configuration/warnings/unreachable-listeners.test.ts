import { describe, expect, test } from 'vitest';
import { fileKinds } from '../file-kinds.ts';
import type { LayerFile } from '../read/layer.ts';
import { caveatsIn } from './warnings.ts';

type Texts = Readonly<Record<string, string>>;

const filesOf = (texts: Texts): readonly LayerFile[] =>
  Object.entries(texts).flatMap(([path, text]) => {
    const [system = '', name = ''] = path.split('/');
    const kind = fileKinds().find((one) => one.system === system && one.inFolder.test(name));
    return kind === undefined ? [] : [{ system, name, kind, path, text: `${text}\n` }];
  });

/** The warnings about listeners that other machines could reach in the baseline. */
const closed = (before: Texts, after: Texts) =>
  caveatsIn({ files: filesOf(after) }, { files: filesOf(before) })
    .filter(({ words }) => words.startsWith('no other machine can reach'))
    .map(({ words, stops }) => ({ words, stops }));

const HAPROXY = (bind: string) =>
  `defaults\n mode tcp\n timeout client 1m\nlisten db\n bind ${bind}\n server a 10.0.0.1:3307`;

describe('it is a regression if a program becomes reachable only from its own machine', () => {
  test.each([
    ['memcached/memcached.conf', '-l 10.0.0.1', '-l 127.0.0.1', 'memcached'],
    ['memcached/memcached.conf', '-m 64', '-s /run/memcached.sock', 'memcached'],
    [
      'redis/redis.conf',
      'requirepass x\nbind 10.0.0.1 127.0.0.1',
      'requirepass x\nbind 127.0.0.1 -::1',
      'redis',
    ],
    ['redis/redis.conf', 'requirepass x', 'requirepass x\nport 0', 'redis'],
    ['redis/redis.conf', 'protected-mode no', 'protected-mode yes', 'redis'],
    ['redis/sentinel.conf', 'port 26379', 'bind 127.0.0.1', 'sentinel'],
    [
      'galera/a.cnf',
      '[mysqld]\nbind-address=0.0.0.0',
      '[mysqld]\nbind-address=localhost',
      'galera',
    ],
    [
      'galera/a.cnf',
      '[mysqld]\nport=3306',
      '[mysqld]\nwsrep_provider_options="gmcast.listen_addr=tcp://127.0.0.1:4567"',
      'galera (other nodes)',
    ],
    [
      'rabbitmq/rabbitmq.conf',
      'heartbeat = 60',
      'listeners.tcp.default = 127.0.0.1:5672',
      'rabbitmq (clients)',
    ],
    ['rabbitmq/rabbitmq.conf', 'heartbeat = 60', 'listeners.tcp = none', 'rabbitmq (clients)'],
    [
      'rabbitmq/advanced.config',
      '[{rabbit, [{tcp_listeners, [5672]}]}].',
      '[{rabbit, [{tcp_listeners, [{"127.0.0.1", 5672}]}]}].',
      'rabbitmq (clients)',
    ],
    [
      'rabbitmq/advanced.config',
      '[].',
      '[{kernel, [{inet_dist_use_interface, {127,0,0,1}}]}].',
      'rabbitmq (other nodes)',
    ],
    ['edge/haproxy.cfg', HAPROXY('10.0.0.9:3306'), HAPROXY('127.0.0.1:3306'), 'haproxy (db)'],
    [
      'edge/nginx.conf',
      'http { server { listen 80; } }',
      'http { server { listen 127.0.0.1:80; } }',
      'nginx',
    ],
    [
      'ceph/ceph.conf',
      '[global]\npublic network = 10.0.0.0/24',
      '[global]\npublic addr = 127.0.0.1',
      'ceph (its clients)',
    ],
    [
      'keystone/uwsgi.ini',
      '[uwsgi]\nhttp-socket = :5000',
      '[uwsgi]\nhttp-socket = 127.0.0.1:5000',
      'uwsgi',
    ],
  ])('%s: %j', (path, before, after, who) => {
    expect(closed({ [path]: before }, { [path]: after })).toEqual([
      { words: expect.stringContaining(`no other machine can reach ${who}: `), stops: true },
    ]);
    expect(closed({ [path]: after }, { [path]: after })).toEqual([]);
    expect(closed({ [path]: after }, { [path]: before })).toEqual([]);
    expect(closed({}, { [path]: after })).toEqual([]);
  });
});

describe('a local-only listener is accepted', () => {
  const [open, local] = [
    'http { server { listen 8080; } }',
    'http { server { listen 127.0.0.1:8080; } }',
  ];
  const proxy = (...hosts: readonly string[]) =>
    `listen web\n bind 10.0.0.9:80\n${hosts.map((host, index) => ` server s${index} ${host}:8080`).join('\n')}`;

  test('if its only client is a proxy on the same machine', () => {
    const files = { 'edge/nginx.conf': local, 'edge/haproxy.cfg': proxy('127.0.0.1') };
    expect(closed({ 'edge/nginx.conf': open }, files)).toEqual([]);
  });

  test('if all known clients connect locally, even though backend servers use the same port', () => {
    const connection = 'connection = mysql+pymysql://keystone:password@127.0.0.1:3306/keystone';
    const files = {
      'edge/haproxy.cfg': HAPROXY('127.0.0.1:3306').replace('3307', '3306'),
      'keystone/keystone.conf': `[database]\n${connection}`,
    };
    expect(closed({ 'edge/haproxy.cfg': HAPROXY('10.0.0.9:3306') }, files)).toEqual([]);
  });

  test('but not if proxies on other machines also connect to it', () => {
    const files = { 'edge/nginx.conf': local, 'edge/haproxy.cfg': proxy('127.0.0.1', '10.0.0.2') };
    expect(closed({ 'edge/nginx.conf': open }, files)).toHaveLength(1);
  });

  test.each([
    [
      'edge/haproxy.cfg',
      'listen stats\n bind *:9000\n stats enable',
      'listen stats\n bind 127.0.0.1:9000\n stats enable',
    ],
    ['rabbitmq/rabbitmq.conf', 'management.tcp.port = 15672', 'management.tcp.ip = 127.0.0.1'],
    ['memcached/memcached.conf', '-l 10.0.0.1', '-l 127.0.0.1,10.0.0.1'],
    ['redis/redis.conf', 'bind 10.0.0.1\nrequirepass x', 'bind 127.0.0.1 10.0.0.1\nrequirepass x'],
    ['redis/redis.conf', 'requirepass x', 'include /etc/redis/secret.conf\nmaxclients 9'],
  ])('%s: %j', (path, before, after) => {
    expect(closed({ [path]: before }, { [path]: after })).toEqual([]);
  });
});

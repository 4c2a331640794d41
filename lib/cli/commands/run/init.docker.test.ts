import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import type { Ready } from '../../../platforms/docker/setup/set-up.ts';
import { setUpCompose } from '../../testing/compose-examples.ts';
import { built, initIn } from '../../testing/init-project.ts';
import { leftBehind } from '../../testing/left-behind.ts';
import { writeCertificates } from '../../testing/protocol-project.ts';

let ready: Ready;
beforeAll(async () => {
  ready = await setUpCompose();
});
afterAll(async () => expect(await leftBehind(ready.docker)).toEqual([]));

const haproxy = (file: string) =>
  `${built('haproxy')}, volumes: ["./${file}:/usr/local/etc/haproxy/haproxy.cfg:ro"]`;

const TIMEOUTS = 'defaults\n timeout connect 1s\n timeout client 1m\n timeout server 1m\n';

test('servers are grouped by their replication, and get the secrets that log in', async () => {
  const { topology, output, text, scenarios } = await initIn(
    temporaryFolder({
      'one.txt': 'first-secret-1\n',
      'two.txt': 'second-secret-2\n',
      'compose.yaml': `
x-redis: &redis { ${built('redis')}, restart: always, secrets: [one, two] }
services:
  main: { <<: *redis, command: [sh, -c, 'exec redis-server --requirepass $$(cat /run/secrets/two)'] }
  copy:
    <<: *redis
    environment: { NUMBER: 7001 }
    command: [sh, -c, 'p=$$(cat /run/secrets/two); exec redis-server --port $$NUMBER --requirepass $$p --masterauth $$p --replicaof main 6379']
  watcher:
    <<: *redis
    command:
      - sh
      - -c
      - |
        printf 'requirepass %s\\nsentinel resolve-hostnames yes\\nsentinel monitor shop main 6379 1\\nsentinel auth-pass shop %s\\n' \\
          $$(cat /run/secrets/one /run/secrets/two) > /tmp/s.conf
        for old in $$(seq 7010 7030); do echo sentinel known-replica shop copy $$old; done >> /tmp/s.conf
        exec redis-sentinel /tmp/s.conf
  mysql:
    <<: *redis
    environment: { EXTRA_FLAGS: --user default on >third-secret-3 allkeys +@all }
    command: [sh, -c, 'exec redis-server $$EXTRA_FLAGS']
  sessions: { <<: *redis, command: --maxmemory 64mb --maxmemory-policy allkeys-lru }
  tasks: { <<: *redis, command: --maxmemory 64mb --maxmemory-policy allkeys-lru }
  worker: { <<: *redis, command: [sh, -c, 'while :; do redis-cli -h tasks blpop jobs 0; sleep 0.1; done'] }
  locked: { <<: *redis, command: [sh, -c, 'exec redis-server --requirepass $$(date +%N)'] }
  job: { <<: *redis, restart: "no", command: ["true"] }
secrets: { one: { file: one.txt }, two: { file: two.txt } }`,
    }),
  );
  expect(topology.systems, output).toEqual({
    'kv-copy': {
      protocol: 'redis',
      nodes: ['copy', 'main'],
      port: { copy: 7001, main: 6379 },
      password: { secret: 'two' },
      sentinels: ['watcher'],
      master: 'shop',
      sentinelPassword: { secret: 'one' },
    },
    'kv-locked': { protocol: 'redis', nodes: ['locked'] },
    'kv-mysql': {
      protocol: 'redis',
      nodes: ['mysql'],
      password: { file: 'compose.yaml', after: 'user default on' },
    },
    'kv-sessions': { protocol: 'redis', nodes: ['sessions'], cache: true },
    'kv-tasks': { protocol: 'redis', nodes: ['tasks'] },
  });
  expect(output.match(/a test operation succeeded/g), output).toHaveLength(4);
  expect(output).toMatch(/TODO: locked accepts no login that the project contains: NOAUTH/);
  expect(output).toContain('left out job: a job that has finished');
  expect(output + text).not.toMatch(/-secret-\d/);
  expect(scenarios).toEqual([
    'blackout',
    'kv-copy-failover',
    'kv-copy-catch-up',
    'kv-copy-crash',
    'kv-copy-sentinel',
    'kv-locked-restart',
    'kv-locked-crash',
    'kv-mysql-restart',
    'kv-mysql-crash',
    'kv-sessions-restart',
    'kv-sessions-crash',
    'kv-tasks-restart',
    'kv-tasks-crash',
  ]);
});

test('a database that only offers TLS gets it, if an authority of the project verifies it', async () => {
  const server = (name: string, more: string) =>
    `${name}: { ${built('mariadb')}, environment: { MARIADB_ROOT_PASSWORD: first-secret }, ${more} }`;
  const cwd = temporaryFolder({
    'compose.yaml': `
services:
  ${server('plain', 'command: [--skip-log-bin]')}
  ${server('signed', 'volumes: [./certs:/certs], command: [--ssl-cert=/certs/server.pem, --ssl-key=/certs/server.key]')}`,
  });
  writeCertificates(join(cwd, 'certs'), ['signed']);
  const { topology, output } = await initIn(cwd);
  expect(topology.systems, output).toHaveProperty('db-signed.tls', { ca: 'certs/ca.pem' });
  expect(topology.systems).not.toHaveProperty('db-plain.tls');
  expect(output.match(/a test operation succeeded/g)).toHaveLength(2);
});

test('a job that sleeps and fails once is awaited; its writer is taken, behind a proxy that ends TLS', async () => {
  const cwd = temporaryFolder({
    'lb.cfg': `global\n ssl-load-extra-del-ext\n${TIMEOUTS}listen a\n bind :6380 ssl crt /certs/server.crt\n server a main:6379\n`,
    'users.yml': `
blind:
  user: writer
  password: first-secret
full:
  user: owner
  password: second-secret`,
    'compose.yaml': `
services:
  main: { ${built('redis')} }
  lb:
    ${built('haproxy')}
    volumes: [./lb.cfg:/usr/local/etc/haproxy/haproxy.cfg, ./certs/ca.pem:/certs/ca.pem, ./certs/server.pem:/certs/server.crt, ./certs/server.key:/certs/server.key]
  accounts:
    ${built('redis')}
    restart: on-failure
    volumes: [./users.yml:/users.yml:ro]
    command:
      - sh
      - -ec
      - |
        if mkdir /tmp/tried; then exit 1; fi
        sleep 25
        set -- $$(sed -n 's/.*: //p' /users.yml)
        acl='redis-cli -h main acl setuser'
        $$acl $$1 on ">$$2" allkeys +@all -info; $$acl $$3 on ">$$4" allkeys +@all; $$acl default off`,
  });
  writeCertificates(join(cwd, 'certs'), ['shop.test']);
  const { topology, output } = await initIn(cwd);
  expect(topology.systems, output).toEqual({
    kv: {
      protocol: 'redis',
      nodes: ['main'],
      through: 'lb:6380',
      tls: { ca: 'certs/ca.pem', serverName: 'shop.test', endsAt: 'proxy' },
      user: 'owner',
      password: { file: 'users.yml', after: ['full', 'password'] },
    },
  });
  expect(output).toContain('a test operation succeeded');
});

test('a job that fails beside running servers stops init, with the remedy for its download', async () => {
  const { output } = await initIn(
    temporaryFolder({
      'compose.yaml': `
services:
  redis: { ${built('redis')} }
  join: { image: $BLACKSTART_BASE_IMAGE, command: [bash, -c, 'sleep 5; cat < /dev/tcp/packages.invalid/80'] }`,
    }),
  );
  expect(output).toMatch(
    /join exited with code 1:.*packages.invalid.*no route out.*next: correct/s,
  );
});

test('clients go through the port of a proxy that leads to the primary, and to the database that is replicated', async () => {
  const { topology, output } = await initIn(
    temporaryFolder({
      'lb.cfg': `${TIMEOUTS}listen a\n bind :3306\n server two two:3306\nlisten b\n bind :3307\n server one one:3306 check port 9200\n`,
      'agent.cfg': `${TIMEOUTS}frontend state\n mode http\n bind :9200\n http-request return status 200\n`,
      'compose.yaml': `
x-variables: &variables
  MARIADB_ROOT_PASSWORD: example-only
  MARIADB_REPLICATION_USER: copier
  MARIADB_REPLICATION_PASSWORD: example-copier
  MARIADB_DATABASE: shop
  MARIADB_INITDB_SKIP_TZINFO: 1
services:
  one: { ${built('mariadb')}, restart: always, environment: *variables, command: --user=mysql --server-id=1 --log-bin --binlog-do-db=shop }
  two: { ${built('mariadb')}, environment: { <<: *variables, MARIADB_MASTER_HOST: one }, command: --user=mysql --server-id=2 }
  state: { ${haproxy('agent.cfg')}, restart: always, network_mode: "service:one" }
  lb: { ${haproxy('lb.cfg')} }`,
    }),
  );
  expect(topology.systems, output).toEqual({
    db: {
      protocol: 'mysql',
      nodes: ['one', 'two'],
      through: 'lb:3307',
      user: 'root',
      password: '$MARIADB_ROOT_PASSWORD',
      database: 'shop',
    },
  });
  expect(output).toContain('left out state: a health check at port 9200: lb polls it');
  expect(topology).not.toHaveProperty('operatorStarts');
  expect(output.match(/no restart policy.*/g)).toEqual([expect.stringMatching(/: lb, two$/)]);
  expect(output).not.toContain('TODO');
});

test('a web site has its backup server and a load that it serves, and every other service is named with its reason', async () => {
  const { topology, output, text } = await initIn(
    temporaryFolder({
      'site.cfg': `${TIMEOUTS}frontend site\n mode http\n bind :8080\n http-request return status 200\n`,
      'front.cfg': `${TIMEOUTS}listen site\n mode http\n bind :8000\n http-request return status 200 unless { hdr(host) -i shop.test }\n stick-table type ip size 10 store http_req_rate(4s)\n http-request track-sc0 src\n http-request deny if { sc_http_req_rate(0) gt 100 } { srv_is_up(a) }\n http-request return status 200 if { path /cached }\n server a site:8080 check\n server b spare:8080 check backup\n`,
      'mute.cfg': `${TIMEOUTS}frontend mute\n bind :9042\n`,
      'compose.yaml': `
services:
  site: { ${haproxy('site.cfg')}, healthcheck: { test: 'true http://localhost/cached', interval: 2s } }
  spare: { ${haproxy('site.cfg')} }
  app: { ${haproxy('site.cfg')} }
  front: { ${haproxy('front.cfg')} }
  store: { ${haproxy('mute.cfg')}, image: example/cassandra }
  worker: { image: $BLACKSTART_BASE_IMAGE, command: sleep infinity }`,
    }),
  );
  expect(topology.systems, output).toEqual({
    web: {
      protocol: 'http',
      nodes: ['site', 'spare'],
      port: 8080,
      through: 'front:8000',
      vhost: 'shop.test',
      request: { path: '/' },
    },
    'web-app': { protocol: 'http', nodes: ['app'], port: 8080, request: { path: '/' } },
  });
  expect(text).toContain('ratePerSecond: 3, clients: 3 }');
  expect(text).not.toContain('name: web-app-');
  expect(output).toContain('left out store: no built-in protocol answers at port 9042');
  expect(output).toContain('left out worker: no TCP port is open');
  expect(output).not.toContain('TODO');
});

test('a broker gets the default for the half of its login that the project leaves out', async () => {
  const { topology, output } = await initIn(
    temporaryFolder({
      'compose.yaml': `
services:
  named: { ${built('rabbitmq')}, environment: { RABBITMQ_DEFAULT_USER: shop, RABBITMQ_DEFAULT_VHOST: orders } }
  other:
    ${built('rabbitmq')}
    environment: { RABBITMQ_PASSWORD: example-only }
    # As in Bitnami's image. The name of the user is nowhere in the project.
    command: [sh, -c, 'n=us; RABBITMQ_DEFAULT_USER=$\${n}er RABBITMQ_DEFAULT_PASS=$$RABBITMQ_PASSWORD exec docker-entrypoint.sh rabbitmq-server']`,
    }),
  );
  expect(topology.systems, output).toEqual({
    'mq-named': {
      protocol: 'amqp',
      nodes: ['named'],
      user: '$RABBITMQ_DEFAULT_USER',
      vhost: '$RABBITMQ_DEFAULT_VHOST',
    },
    'mq-other': {
      protocol: 'amqp',
      nodes: ['other'],
      user: 'user',
      password: '$RABBITMQ_PASSWORD',
    },
  });
  expect(output).not.toContain('TODO');
});

test('of a project that cannot be started, only the files are read, as Compose chooses them', async () => {
  const { topology, output, text } = await initIn(
    temporaryFolder({
      'compose.yaml': `services: { redis: { ${built('redis')} } }`,
      // It is still running when Compose returns.
      'docker-compose.override.yml':
        'services: { redis: { command: [sh, -c, "sleep 3; exec redis-server --no-such-option"] } }',
    }),
  );
  expect(output).toMatch(
    /the project could not be started: redis exited with code 1.*no-such-option.*only read the files.*guessed kv/s,
  );
  expect(topology['files']).toEqual(['compose.yaml', 'docker-compose.override.yml']);
  expect(text).toContain('have not been tried');
});

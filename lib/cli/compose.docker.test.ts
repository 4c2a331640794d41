import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { execaSync } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import type { Ready } from '../platforms/docker/setup/set-up.ts';
import { judgeFile } from '../run/store/judge-file.ts';
import { EXAMPLES, setUpCompose } from './testing/compose-examples.ts';
import { built } from './testing/init-project.ts';
import { leftBehind } from './testing/left-behind.ts';
import { runInProcess } from './testing/run-in-process.ts';

let ready: Ready;
beforeAll(async () => {
  ready = await setUpCompose();
});
afterAll(async () => expect(await leftBehind(ready.docker)).toEqual([]));

const PASSWORD = 'correct-horse-71';

const scenario = (
  systems: string,
  workloads: string,
  rest = 'schedule: []\nexpect: [nothing-lost]',
) => `
name: own
title: A project
topology: { compose: { files: [compose.yaml], systems: { ${systems} } } }
workloads: [${workloads}]
${rest}`;

const BLACKOUT =
  'schedule: [{ at: 2s, fault: { power-cycle: { offFor: 1s, driveCache: lost } }, target: all }]\nexpect: [nothing-lost]';

async function run(files: Record<string, string>) {
  const cwd = temporaryFolder({ '.env': `PASSWORD=${PASSWORD}\n`, ...files });
  const { status, stdout, stderr } = await runInProcess(['run', '--verbose'], { cwd });
  const folder = join(cwd, 'reports', 'latest');
  const report = () => judgeFile(join(folder, 'history.jsonl'));
  return { status, output: stdout + stderr, cwd, folder, report };
}

const lostByWorkload = async (result: Awaited<ReturnType<typeof run>>) =>
  Object.fromEntries(
    (await result.report()).verdict.judgements
      .filter(({ measure }) => measure.name === 'lost-writes')
      .map(({ finding }) => [
        finding.subject.workload,
        finding.status === 'known' ? finding.value > 0 : finding.status,
      ]),
  );

describe('a power cut', () => {
  const redis = (fsync: string, rest: string) =>
    `{ ${built('redis')}, command: [sh, -c, "echo starting with $$PASSWORD; exec redis-server --appendonly yes --appendfsync ${fsync} --requirepass $$PASSWORD"], env_file: .env, ${rest} }`;
  const names = (services: readonly string[]) => ({
    systems: services
      .map((name) => `${name}: { protocol: redis, nodes: [${name}], password: $PASSWORD }`)
      .join(', '),
    workloads: services
      .map((name) => `set: { on: ${name}, name: ${name}, ratePerSecond: 50, clients: 1 }`)
      .join(', '),
  });

  test('loses unflushed writes on every kind of mount and in the container itself, and no report has the password', async () => {
    const { systems, workloads } = names(['flushed', 'named', 'image', 'bound', 'layer', 'memory']);
    const result = await run({
      'data/.keep': '',
      'compose.yaml': `
services:
  flushed: ${redis('always', 'restart: always')}
  named: ${redis('no', 'restart: unless-stopped, volumes: [store:/data]')}
  image: ${redis('no', 'restart: on-failure')}
  bound: ${redis('no', 'restart: always, volumes: [./data:/data]')}
  layer: ${redis('no --dir /tmp', 'restart: always')}
  memory: ${redis('always', 'restart: always, tmpfs: [/data]')}
volumes: { store: }`,
      'blackstart.yaml': scenario(systems, workloads, BLACKOUT),
    });
    expect(await lostByWorkload(result), result.output).toEqual({
      flushed: false,
      named: true,
      image: true,
      bound: true,
      layer: true,
      memory: true,
    });
    expect(result.output).not.toContain('is down since');
    expect(result.status).toBe(1);
    expect(readdirSync(join(result.cwd, 'data'))).toEqual(['.keep']);

    expect(readFileSync(join(result.folder, 'named-named.log'), 'utf8')).toContain(
      'starting with ***',
    );
    await runInProcess(['bundle', result.folder, '--output', 'run.tar.gz'], { cwd: result.cwd });
    const texts = [
      result.output,
      gunzipSync(readFileSync(join(result.cwd, 'run.tar.gz'))).toString(),
      ...readdirSync(result.folder).map((name) => readFileSync(join(result.folder, name), 'utf8')),
    ];
    expect(texts.filter((text) => text.includes(PASSWORD))).toEqual([]);
  });

  test('leaves a service without a restart policy down, as a crash does, and its data is still counted', async () => {
    const { systems, workloads } = names(['store', 'crashed']);
    const big = `{ image: $BLACKSTART_BASE_IMAGE, command: [perl, -e, '$$x = 1 x 20e6; sleep'] }`;
    const result = await run({
      'compose.yaml': `services: { store: ${redis('always', 'restart: "no"')}, crashed: ${redis('always', 'restart: "no"')}, back: ${redis('always', 'restart: always')}, big: ${big} }`,
      'blackstart.yaml': scenario(
        systems,
        workloads,
        `schedule:
  - { at: 2s, fault: { power-cycle: { offFor: 1s, driveCache: lost } }, target: { named: [store] } }
  - { at: 2s, fault: crash, target: { named: [crashed, back] } }
  - { at: 2s, fault: { memory-squeeze: { lasts: 2s, memoryMiB: 16 } }, target: { named: [big] } }
expect: [nothing-lost]
timing: { recoverWithinMs: 5s }`,
      ),
    });
    expect(result.output).toMatch(/store\/store is down since .*its restart policy is "no"/);
    expect(result.output).toMatch(
      /fail: .*crashed since \S+ s \(not restarted, because its restart policy is "no"/,
    );
    expect(result.output.match(/[\w-]+(?= is down since)/g)?.toSorted()).toEqual([
      'big',
      'crashed',
      'store',
    ]);
    expect(await lostByWorkload(result)).toEqual({ store: false, crashed: false });
    expect(result.status).toBe(1);
  });

  test('fails a server that then serves for a while in each life, but not one that exits once', async () => {
    const { systems, workloads } = names(['looping', 'once']);
    const server = (third: string) =>
      `{ ${built('redis')}, restart: always, env_file: .env, volumes: [./start.sh:/start.sh:ro], command: [sh, /start.sh, ${third}] }`;
    const result = await run({
      'start.sh': `echo >> starts; sync
serve="redis-server --appendonly yes --appendfsync always --requirepass $PASSWORD"
case $(wc -l < starts) in 1) exec $serve ;; 2) sleep 15 ;; *) timeout $1 $serve ;; esac
exit 9`,
      'compose.yaml': `services: { looping: ${server('15s')}, once: ${server('1h')} }`,
      'blackstart.yaml': scenario(systems, workloads, BLACKOUT),
    });
    expect(result.output).toMatch(/looping\/looping is down since .*it kept exiting with code 9/);
    expect(result.output).not.toContain('once/once is down');
    expect(result.output).toMatch(/once\/once was restarted once .* with code 9/);
    expect(result.status).toBe(1);
  });

  test('proves nothing about data on a volume that machines share', async () => {
    const { systems, workloads } = names(['store']);
    const result = await run({
      'compose.yaml': `
services:
  store: ${redis('no', 'restart: always, volumes: [both:/data]')}
  other: ${redis('no --dir /tmp', 'restart: always, volumes: [both:/data]')}
volumes: { both: }`,
      'blackstart.yaml': scenario(systems, workloads, BLACKOUT),
    });
    expect([result.status, result.output]).toEqual([
      2,
      expect.stringContaining('it wrote to /data/appendonlydir/'),
    ]);
  });
});

test.for([
  [
    'an error has ended has lost the later writes',
    'ALTER TABLE elements MODIFY element TEXT, DROP PRIMARY KEY',
    true,
  ],
  ['an operator has stopped may still catch up', 'STOP SLAVE', 'unknown'],
] as const)('a replica whose replication %s', async ([, statement, lost]) => {
  const result = await run({
    'db.env':
      'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD=1\nMARIADB_INITDB_SKIP_TZINFO=1\nMARIADB_REPLICATION_USER=copier\n',
    'compose.yaml': `
services:
  one: { ${built('mariadb')}, env_file: db.env, command: --server-id=1 --log-bin --binlog-format=row }
  two: { ${built('mariadb')}, env_file: db.env, command: --server-id=2, environment: { MARIADB_MASTER_HOST: one } }`,
    'blackstart.yaml': scenario(
      'db: { protocol: mysql, nodes: [one, two] }',
      'set: { on: db, name: db, ratePerSecond: 20 }',
      `schedule: [{ at: 1s, step: { exec: { command: "mariadb blackstart -e '${statement}'" } }, target: { named: [two] } }]
expect: [nothing-lost]
timing: { recoverWithinMs: 5s }`,
    ),
  });
  expect(await lostByWorkload(result), result.output).toEqual({ db: lost });
});

test('replicas that wait for their timeout are not redundant, and have lost nothing', async () => {
  const replica = (id: number) =>
    `{ ${built('mariadb')}, env_file: db.env, command: --server-id=${id} --slave-net-timeout=25, volumes: [./${id}.sql:/docker-entrypoint-initdb.d/source.sql] }`;
  const source = "MASTER_HOST = 'one', MASTER_USER = 'copier', MASTER_CONNECT_RETRY = 1";
  const result = await run({
    'db.env': 'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD=1\nMARIADB_INITDB_SKIP_TZINFO=1\n',
    '2.sql': `CHANGE MASTER 'east' TO ${source}, MASTER_USE_GTID = slave_pos;`,
    '3.sql': `CHANGE MASTER TO ${source}, MASTER_USE_GTID = no, MASTER_DELAY = 3600;`,
    'compose.yaml': `
services:
  one: { ${built('mariadb')}, env_file: db.env, restart: always, command: --server-id=1 --log-bin --sync-binlog=1, environment: { MARIADB_REPLICATION_USER: copier } }
  two: ${replica(2)}
  late: ${replica(3)}`,
    'blackstart.yaml': scenario(
      'db: { protocol: mysql, nodes: [one, two, late] }',
      'set: { on: db, name: db, ratePerSecond: 20 }',
      'schedule: [{ at: 1s, fault: { power-cycle: { offFor: 1s } }, target: { named: [one] } }]\nexpect: [nothing-lost]',
    ),
  });
  expect(await lostByWorkload(result), result.output).toEqual({ db: false });
  expect(result.output).toContain('the data of late was not read, because it is delayed');
  const { events } = (await result.report()).history;
  const degraded = events.of('redundancy').filter(({ full }) => !full);
  expect(Number(degraded.at(-1)?.t) - Number(degraded[0]?.t)).toBeGreaterThan(20_000);
});

test('workloads use TLS and a restricted user, and the report names the missing grants', async () => {
  const certs = `${EXAMPLES}/rabbitmq/certs`;
  const tls = `tls: { ca: ${certs}/ca.pem, serverName: rabbit1 }`;
  const mount = `"${certs}:/certs:ro"`;
  const result = await run({
    'web.pem': ['server.pem', 'server.key']
      .map((name) => readFileSync(join(certs, name), 'utf8'))
      .join(''),
    'haproxy.cfg':
      'frontend web\n  mode http\n  timeout client 1m\n  bind :443 ssl crt /web.pem\n  http-request return status 200 if { path /up }\n  http-request return status 404\n',
    'compose.yaml': `
services:
  sql:
    ${built('mariadb')}
    command: [--port=3307, --ssl-cert=/certs/server.pem, --ssl-key=/certs/server.key, --require-secure-transport=ON]
    environment: { MARIADB_ROOT_PASSWORD: other-secret-1, MARIADB_USER: app, MARIADB_PASSWORD: "\${PASSWORD}", MARIADB_DATABASE: shop, MARIADB_INITDB_SKIP_TZINFO: "1" }
    volumes: [${mount}]
  store:
    ${built('redis')}
    command: [--port, "0", --tls-port, "6379", --tls-cert-file, /certs/server.pem, --tls-key-file, /certs/server.key, --tls-auth-clients, "no", --user, app, "on", ">\${PASSWORD}", "~*", +@all, -info]
    volumes: [${mount}]
  cache:
    ${built('memcached')}
    command: [-Z, -o, "ssl_chain_cert=/certs/server.pem,ssl_key=/certs/server.key"]
    volumes: [${mount}]
  web:
    ${built('haproxy')}
    volumes: [./web.pem:/web.pem, ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg]`,
    'blackstart.yaml': scenario(
      [
        `db: { protocol: mysql, nodes: [sql], port: 3307, user: $MARIADB_USER, password: $MARIADB_PASSWORD, database: shop, ${tls} }`,
        `kv: { protocol: redis, nodes: [store], user: app, password: $PASSWORD, ${tls} }`,
        `tokens: { protocol: memcached, nodes: [cache], ${tls} }`,
        `site: { protocol: http, nodes: [web], ${tls} }`,
      ].join(', '),
      [
        'set: { on: db, name: db',
        'set: { on: kv, name: kv',
        'cache: { on: tokens',
        'requests: { on: site, path: /up',
      ]
        .map((one) => `${one}, ratePerSecond: 10, clients: 1 }`)
        .join(', '),
      'schedule: [{ at: 0s, fault: { none: { lasts: 1s } }, target: all }]\nexpect: [nothing-lost]',
    ),
  });
  const { events } = (await result.report()).history;
  expect(events.of('steadiness')[0]?.steady, result.output).toBe(true);
  expect(result.output).toMatch(
    /note: .* of db are unknown.*GRANT REPLICA MONITOR ON \*\.\* TO app/,
  );
  expect(result.output).toMatch(/note: .* of kv are unknown.*ACL SETUSER app \+info/);
  expect(readFileSync(join(result.folder, 'report.html'), 'utf8')).toContain(
    'GRANT REPLICA MONITOR',
  );
  expect(await lostByWorkload(result)).toEqual({ db: false, kv: 'unknown' });
  expect(result.output).toContain('ACL SETUSER app +info +lrange');
});

describe('bad input', () => {
  const files = (services: string, system = '') => ({
    'compose.yaml': `services: { ${services} }`,
    'blackstart.yaml': scenario(
      `kv: { protocol: redis, nodes: [store]${system} }`,
      'set: { on: kv }',
    ),
  });

  test.for([
    [
      'variables without a value',
      files('store: { image: $IMAGE, command: $COMMAND }'),
      /found none for COMMAND, IMAGE/,
      64,
    ],
    [
      'missing images',
      files(
        'store: { image: absent/one, pull_policy: never }, b: { image: absent/two, pull_policy: never }',
      ),
      /missing:\n +absent\/two \(b\)\n +absent\/one \(store\)/,
      64,
    ],
    [
      'access to the host',
      files(
        'store: { image: a, pid: host, devices: [/dev/kvm], volumes: ["/var/run/docker.sock:/s"] }',
      ),
      /store: the Docker socket.*\n.*process table.*\n.*host devices/,
      64,
    ],
    [
      'too many containers',
      files('store: { image: a, deploy: { replicas: 33 } }'),
      /1 to 32 containers, found 33/,
      64,
    ],
    [
      'too little memory',
      files('store: { image: a, mem_reservation: 4000g }'),
      /memory: \d+ MiB available, 4096000 MiB needed/,
      3,
    ],
    ['a misspelt service', files('stor: { image: a }'), /found 'store'; did you mean 'stor'/, 64],
    ['an invalid file', files('store: { imag: a }'), /Compose rejects the project: .*imag/, 64],
    [
      'a password in the scenario',
      files('store: { image: a }', `, password: ${PASSWORD}`),
      /expected \$VARIABLE/,
      64,
    ],
  ] as const)('%s: one message, before anything starts', async ([, given, message, exitCode]) => {
    const { status, output, cwd } = await run(given);
    expect(output).toMatch(message);
    expect(output).not.toContain(PASSWORD);
    expect(status).toBe(exitCode);
    expect(existsSync(join(cwd, 'reports'))).toBe(false);
  });

  test('a service that exits is reported with its last lines', async () => {
    const { status, output } = await run(
      files(`store: { ${built('redis')}, command: [--no-such-setting, "1"] }`),
    );
    expect(output).toMatch(
      /error: store exited with code 1:[\s\S]*no-such-setting[\s\S]*Bad directive/,
    );
    expect(status).toBe(3);
  });

  test('a password that the project sets late is awaited', async () => {
    const command =
      '(sleep 30; redis-cli -a another config set requirepass $PASSWORD) & exec redis-server --requirepass another';
    const { status, output } = await run(
      files(
        `store: { ${built('redis')}, command: [sh, -c, "${command}"] }`,
        ', password: $PASSWORD',
      ),
    );
    expect(output).toContain('waiting for the cluster to be steady');
    expect(status).toBeLessThan(3);
  });

  test('a wrong password is reported as such', async () => {
    const given = files(
      `store: { ${built('redis')}, command: [--requirepass, another] }`,
      ', password: $PASSWORD',
    );
    const { status, output } = await run({
      ...given,
      'blackstart.yaml': given['blackstart.yaml'].replace('files:', 'startWithin: 20s, files:'),
    });
    expect(output).toMatch(/kv: expected to log in at store:6379, but: WRONGPASS/);
    expect(status).toBe(3);
  });
});

describe('init', () => {
  const copyOf = (name: string) => {
    const top = temporaryFolder();
    cpSync(EXAMPLES, top, { recursive: true });
    return join(top, name);
  };

  test.for([
    ['github', '.github/workflows/blackstart.yml'],
    ['gitlab', '.gitlab-ci.yml'],
  ])(
    'writes the pipeline for %s at the top of the repository',
    async ([service = '', path = '']) => {
      const cwd = copyOf('redis');
      execaSync('git', ['init', '-q', join(cwd, '..')]);
      await runInProcess(['init', '--ci', service], { cwd });
      const text = readFileSync(join(cwd, '..', path), 'utf8');
      const { env, variables } = parse(text);
      expect((env ?? variables).PROJECT).toBe('redis');
      expect(text).toContain('blackstart gate --baseline');
    },
  );
});

test('the gate passes only an identical project without a run, and shows no secret of a difference', async () => {
  const cwd = temporaryFolder({
    '.gitignore': '.env\nreports\n',
    '.env': `PASSWORD=${PASSWORD}\n`,
    'README.md': 'old',
    'start.sh': 'true\n',
    Dockerfile: 'ARG BASE\nFROM $BASE\nLABEL version=1\n',
    'compose.yaml':
      'services:\n  store: { build: { context: ., args: { BASE: "$BLACKSTART_BASE_IMAGE" } }, command: [x, $PASSWORD], volumes: [./start.sh:/start.sh] }\n',
    'blackstart.yaml': scenario(
      'kv: { protocol: redis, nodes: [store], password: $PASSWORD }',
      'set: { on: kv }',
      BLACKOUT,
    ),
  });
  const git = (...words: string[]) =>
    execaSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...words], {
      cwd,
    }).stdout;
  git('init');
  git('add', '--all');
  git('commit', '-m', 'today');
  const env = { XDG_CACHE_HOME: temporaryFolder() };
  const gate = (...words: string[]) =>
    runInProcess(['gate', '--baseline', 'HEAD', ...words], { cwd, env });
  const edit = (name: string, change: (text: string) => string) =>
    writeFileSync(join(cwd, name), change(readFileSync(join(cwd, name), 'utf8')));
  edit('README.md', () => 'new');
  edit('compose.yaml', (text) => `# a comment\n${text}`);
  expect(await gate()).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^pass: no run is needed.*README\.md; not compared.*: \.env/m),
  });

  edit('start.sh', (text) => `# a comment\n${text}`);
  edit('Dockerfile', (text) => text.replace('=1', '=2'));
  edit('compose.yaml', (text) => text.replace('[x,', '[y,'));
  const { stdout } = await gate('--dry-run');
  expect(stdout).toMatch(
    /services\.store\.command: changed.*\n.*the image of store.*\n.*start\.sh: changed/,
  );
  expect(stdout).toContain('+      - y');
  expect(stdout).not.toContain(PASSWORD);
  expect(git('worktree', 'list').trim().split('\n')).toHaveLength(1);
  expect((await runInProcess(['gate', '--baseline', 'absent'], { cwd, env })).stderr).toContain(
    "a folder or a git revision, found 'absent'",
  );
});

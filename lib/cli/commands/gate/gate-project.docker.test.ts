import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execaSync } from 'execa';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import type { Difference } from '../../../core/user-files/difference.ts';
import { setUpCompose } from '../../testing/compose-examples.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

let base: string;
/** The id of that image, which pins it. */
let pinned: string;
beforeAll(async () => {
  const ready = await setUpCompose();
  base = ready.base.tag;
  pinned = (await ready.docker.getImage(base).inspect()).Id;
});

const SCENARIOS = `
topology:
  compose:
    files: [compose.yaml]
    systems:
      kv: { protocol: redis, nodes: [a, b], through: "proxy:6379" }
workloads: [set: { on: kv }]
scenarios:
  - name: failover
    title: A node loses power
    schedule: [{ at: 1s, fault: { power-cycle: { offFor: 22s } }, target: { named: [b] } }]
    expect: [nothing-lost, { measure: rto.all, atMost: 20s }]
  - name: blackout
    title: All lose power
    schedule: [{ at: 1s, fault: { power-cycle: { offFor: 3s } }, target: all }]
    expect: [nothing-lost]
`;

const composeWith = (a: string, more = '') => `services:
  a: { ${a.includes('image:') || a.includes('build:') ? '' : `image: "${pinned}", `}${a} }
  b: { image: "${pinned}" }
  proxy: { image: "${pinned}" }
${more}`;

const git = (cwd: string, ...words: string[]) =>
  execaSync(
    'git',
    [
      '-c',
      'user.name=t',
      '-c',
      'user.email=t@localhost',
      '-c',
      'protocol.file.allow=always',
      ...words,
    ],
    { cwd },
  );

function commit(cwd: string): void {
  for (const words of [['init'], ['add', '--all'], ['commit', '-m', 'today']]) git(cwd, ...words);
}

/** A committed project. `HERE` in a file stands for its folder. */
function project(files: Readonly<Record<string, string>>, prepare = (_: string) => {}) {
  const cwd = temporaryFolder();
  const write = (name: string, text: string) => {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text.replaceAll('HERE', cwd));
  };
  const all = { 'blackstart.yaml': SCENARIOS, 'compose.yaml': composeWith(''), ...files };
  for (const [name, text] of Object.entries({ 'conf/x': 'old', ...all })) write(name, text);
  prepare(cwd);
  commit(cwd);
  const env = { XDG_CACHE_HOME: temporaryFolder(), PWD: cwd };
  const gate = async (...words: string[]) => {
    const { status, stdout, stderr } = await runInProcess(
      ['gate', '--baseline', 'HEAD', '--dry-run', '--json', ...words],
      { cwd, env },
    );
    expect(stdout, stdout + stderr).toContain('"differences"');
    const { differences, because, plan } = JSON.parse(stdout);
    const lines = differences.map((one: Difference) => `${one.status}: ${one.setting ?? one.file}`);
    return { status, because, lines, scenarios: plan?.scenarios.toSorted() };
  };
  const edit = (name: string, from: string | RegExp, to: string) =>
    write(name, readFileSync(join(cwd, name), 'utf8').replace(from, to));
  return { cwd, write, edit, gate };
}

const IDENTICAL = { status: 0, because: expect.stringContaining('identical') };

describe('each arm is made from its own files', () => {
  test('PWD is the folder of the arm', async () => {
    const { write, gate } = project({
      'compose.yaml': composeWith('volumes: ["$PWD/conf:/conf"], environment: { A: "x=$PWD/y" }'),
    });
    expect(await gate()).toMatchObject({ ...IDENTICAL, lines: [] });
    write('conf/x', 'new');
    expect((await gate()).lines).toEqual(['exercised: conf/x']);
  });

  test.for([
    ['an absolute path', 'volumes: [HERE/conf:/conf]'],
    ['a variable', 'volumes: ["$CONF:/conf"]'],
    ['a link', 'volumes: [./link:/conf]'],
    ['a file that only Compose reads', 'env_file: ["$CONF/x"]'],
  ])('a file that the baseline gets from the candidate by %s is not judged', async ([, a = '']) => {
    const { write, gate } = project(
      { 'compose.yaml': composeWith(a), '.env': 'CONF=HERE/conf', 'conf/x': 'A=old' },
      (cwd) => symlinkSync(join(cwd, 'conf'), join(cwd, 'link')),
    );
    expect(await gate()).toMatchObject(IDENTICAL);
    write('conf/x', 'A=new');
    expect(await gate()).toMatchObject({ status: 2, lines: ['not judged: conf/x'] });
  });

  test.for([
    ['a mounted folder', 'volumes: [./conf:/conf]', '/conf'],
    ['a build', 'build: .', 'conf'],
    ['a build that takes one of its files', 'build: .', 'conf/private/password'],
  ])('an ignored folder in %s is no difference', async ([, a = '', source]) => {
    const { write, gate } = project({
      '.gitignore': 'private/\n',
      Dockerfile: `FROM ${base}\nCOPY ${source} /copy\n`,
      'compose.yaml': composeWith(a),
      'conf/private/password': 'hunter2',
    });
    const accepted = ['--accept', 'conf/private', base];
    expect(await gate(...accepted)).toMatchObject(IDENTICAL);
    write('conf/private/password', 'hunter3');
    expect(await gate(...accepted)).toMatchObject({ status: 0, scenarios: undefined });
  });

  test('an ignored link leads to each version’s own file', async () => {
    const { write, gate } = project(
      { '.gitignore': 'link\n', 'compose.yaml': composeWith('volumes: [./link:/x]') },
      (cwd) => symlinkSync('conf/x', join(cwd, 'link')),
    );
    write('conf/x', 'new');
    expect(await gate()).toMatchObject({ status: 0, lines: ['exercised: link', 'shared: link'] });
  });

  test('a project that mounts its own folder may have an ignored FIFO and ignored settings', async () => {
    const { edit, gate } = project(
      {
        '.gitignore': 'cache/\n',
        'cache/settings.php': '<?php $a = 1;',
        'compose.yaml': composeWith('volumes: [.:/app]'),
      },
      (cwd) => execaSync('mkfifo', [join(cwd, 'cache/jobs')]),
    );
    expect(await gate()).toMatchObject({ status: 2, lines: ['shared: cache'] });
    edit('compose.yaml', 'volumes:', 'restart: always, volumes:');
    expect(await gate()).toMatchObject({ status: 0, scenarios: ['blackout', 'failover'] });
  });

  test('a copy of a folder that still mounts the original is not identical', async () => {
    const { cwd, gate } = project({ 'compose.yaml': composeWith('volumes: [HERE/conf:/conf]') });
    const copy = temporaryFolder();
    cpSync(cwd, copy, { recursive: true });
    const folders = ['--baseline', cwd, '--candidate', copy];
    expect(await gate(...folders)).toMatchObject(IDENTICAL);
    writeFileSync(join(copy, 'conf/x'), 'new');
    expect(await gate(...folders)).toMatchObject({ status: 2, lines: ['not judged: conf/x'] });
  });

  test('a submodule is at the commit that the revision records', async () => {
    const origin = temporaryFolder({ x: 'old', same: 'same' });
    commit(origin);
    const { cwd, write, gate } = project(
      { 'compose.yaml': composeWith('volumes: [./sub:/conf]') },
      (top) => {
        git(top, 'init');
        git(top, 'submodule', 'add', origin, 'sub');
      },
    );
    write('sub/x', 'new');
    commit(join(cwd, 'sub'));
    expect((await gate()).lines).toEqual(['exercised: sub/x']);
    for (const path of ['.git/modules', 'sub/.git']) rmSync(join(cwd, path), { recursive: true });
    expect((await gate()).lines).toContain('not judged: sub');
  });

  test('an image that a service builds is the one that FROM gets, from any profile', async () => {
    const { write, gate } = project({
      'compose.yaml': composeWith(
        'build: app',
        '  base: { build: base, image: blackstart-test/absent, profiles: [build] }',
      ),
      'base/Dockerfile': `FROM ${base}\nLABEL version=1\n`,
      'app/Dockerfile': 'ARG BASE=blackstart-test/absent:latest\nFROM $BASE\nLABEL app=1\n',
    });
    expect(await gate('--accept', base)).toMatchObject(IDENTICAL);
    write('base/Dockerfile', `FROM ${base}\nLABEL version=2\n`);
    expect((await gate()).lines).toEqual(['exercised: the image of a', `shared: ${base}`]);
  });

  test('what both arms share and use rules out identical, until it is accepted', async () => {
    const outside = temporaryFolder({ ca: '' });
    const { edit, gate } = project({
      '.gitignore': '.env\n*.key\nunused\n',
      '.env': 'A=1',
      'conf/a.key': '',
      unused: '',
      'compose.yaml': composeWith(
        `image: "${base}", command: [$A], volumes: [./conf:/conf, "${outside}:/ca"]`,
      ),
    });
    const shared = ['.env', 'conf/a.key', outside, base].map((one) => `shared: ${one}`);
    const { status, lines } = await gate();
    expect([status, lines.toSorted()]).toEqual([2, shared.toSorted()]);
    expect(await gate('--accept', '.env', '*.key', outside)).toMatchObject({ status: 2 });
    expect(await gate('--accept', 'shared')).toMatchObject(IDENTICAL);
    edit('compose.yaml', /^/, '# a comment\n');
    expect(await gate()).toMatchObject({ status: 0, scenarios: undefined });
  });

  test('init records the .env, the shell and the image behind a tag, and the gate names each change', async () => {
    const tag = `blackstart-test/moved:${process.pid}`;
    const { docker } = await setUpCompose();
    await docker.getImage(base).tag({ repo: 'blackstart-test/moved', tag: `${process.pid}` });
    onTestFinished(() => docker.getImage(tag).remove());
    const cwd = temporaryFolder({
      '.env': 'PERSIST=yes',
      'README.md': 'old',
      'compose.yaml': `services: { kv: { image: "${tag}", command: [redis-server, $PERSIST, $FSYNC], environment: [PASSED, SET=1] } }`,
      '.gitignore': '.env',
    });
    const env = { XDG_CACHE_HOME: temporaryFolder(), FSYNC: 'always', SET: '1' };
    const gate = async (more = {}) => {
      const words = ['gate', '--baseline', 'HEAD', '--dry-run', '--json'];
      const { status, stdout, stderr } = await runInProcess(words, {
        cwd,
        env: { ...env, ...more },
      });
      expect(stdout, stderr).not.toBe('');
      const { differences } = JSON.parse(stdout);
      return [status, ...differences.map((one: Difference) => `${one.status}: ${one.file}`)];
    };
    await runInProcess(['init', '--no-start'], { cwd, env });
    commit(cwd);
    expect(await gate({ SET: '2' })).toEqual([0]);
    writeFileSync(join(cwd, '.env'), 'PERSIST=no');
    const other = await docker.createContainer({ Image: base, Cmd: ['true'] });
    await other.commit({
      repo: 'blackstart-test/moved',
      tag: `${process.pid}`,
      changes: 'ENV A=1',
    });
    await other.remove();
    expect(await gate({ FSYNC: 'no', PASSED: 'x' })).toEqual([
      2,
      ...['.env', tag, '$FSYNC', '$PASSED'].map((name) => `not judged: ${name}`),
    ]);
  });

  test('a file that .dockerignore keeps out of the image is read by no run', async () => {
    const { write, gate } = project({
      'compose.yaml': composeWith('build: .'),
      Dockerfile: `FROM ${base}\nCOPY . /app\n`,
      '.dockerignore': '*\n!conf/x\n',
      'conf/compose.j2': 'old',
    });
    write('conf/compose.j2', 'new');
    expect(await gate()).toMatchObject({
      status: 2,
      lines: ['not judged: conf/compose.j2', `shared: ${base}`],
    });
  });
});

describe('what no run starts is not judged', () => {
  const override = 'services: { a: { tmpfs: ["$FOLDER"] } }';

  test.for([
    ['compose.override.yaml', ''],
    ['docker-compose.override.yml', ''],
    ['prod.yaml', 'COMPOSE_FILE=compose.yaml:prod.yaml'],
  ])('%s, which `files` omits', async ([name = '', variable = '']) => {
    const { edit, gate } = project({ [name]: override, '.env': `FOLDER=/a\n${variable}` });
    expect(await gate()).toMatchObject({ ...IDENTICAL, lines: [`harmless: ${name}`] });
    edit('.env', '/a', '/data');
    expect((await gate()).lines).toContain('not judged: services.a.tmpfs');
    edit(name, 'a:', 'b:');
    expect(await gate()).toMatchObject({
      status: 2,
      lines: [`not judged: ${name}`, 'not judged: .env'],
    });
  });

  test('a service in another profile, and its files', async () => {
    const { write, edit, gate } = project({
      'compose.yaml': composeWith('', '  job: { image: j, profiles: [x], volumes: [./conf:/c] }'),
    });
    write('conf/x', 'new');
    edit('compose.yaml', 'image: j', 'image: k');
    expect(await gate()).toMatchObject({
      status: 2,
      lines: ['not judged: services.job.image', 'not judged: conf/x'],
    });
    expect(await gate('--accept', 'services.job.*', 'conf/')).toMatchObject({ status: 0 });
  });

  test('but the name of the project is left to the rehearsal', async () => {
    const { edit, gate } = project({});
    edit('compose.yaml', /^/, 'name: other\n');
    expect(await gate()).toMatchObject({ status: 0, lines: ['exercised: name'] });
  });

  test('and so is a new password', async () => {
    const { write, gate } = project({
      'blackstart.yaml': SCENARIOS.replace('protocol: redis,', '$& password: $$PASSWORD,'),
      'compose.yaml': composeWith('env_file: .env'),
      '.env': 'PASSWORD=old-4f1c9a\n',
    });
    write('.env', 'PASSWORD=new-77e0b2\n');
    expect(await gate()).toMatchObject({ status: 0, lines: ['exercised: services.a.environment'] });
  });

  test('whose digest no report shows', async () => {
    const { cwd, write } = project({
      'compose.yaml': composeWith('secrets: [s]', 'secrets: { s: { environment: PASSWORD } }'),
      '.env': 'PASSWORD=old-4f1c9a\n',
    });
    write('.env', 'PASSWORD=new-77e0b2\n');
    const env = { XDG_CACHE_HOME: temporaryFolder() };
    const { stdout } = await runInProcess(['gate', '--baseline', 'HEAD', '--dry-run'], {
      cwd,
      env,
    });
    expect(stdout).toContain('secrets.s.environment');
    expect(stdout).not.toContain('sha256 ');
  });

  test('and the diff shows no password file, and no file whose text is not in git', async () => {
    const outside = temporaryFolder({ users: 'ann of-outside' });
    const { cwd, write } = project({
      '.gitignore': 'private/\n',
      '.gitattributes': 'conf/vault filter=crypt\n',
      'compose.yaml': composeWith('volumes: [./conf:/c]'),
      'conf/users': 'ann today',
      'conf/vault': 'ann of-encrypted',
    });
    git(cwd, 'mv', 'conf/vault', 'conf/renamed');
    write('.gitattributes', 'conf/renamed filter=crypt\n');
    git(cwd, 'rm', '--cached', 'conf/users');
    write('.gitignore', 'private/\nusers\n');
    write('conf/users', 'ann of-rotated');
    write('private/users', 'ann of-ignored');
    write('conf/login', 'of-tracked==\n');
    write('conf/y', 'timeout 5');
    write('compose.yaml', composeWith(`volumes: [./conf:/c, ./private:/p, "${outside}:/o"]`));
    const env = { XDG_CACHE_HOME: temporaryFolder() };
    const words = ['gate', '--baseline', 'HEAD', '--dry-run'];
    const { stdout } = await runInProcess(words, { cwd, env });
    expect(stdout).toContain('+timeout 5');
    expect(stdout).toContain('private/users: added');
    expect(stdout).not.toMatch(/of-(outside|rotated|ignored|tracked|encrypted)/);
  });

  test.for([
    ['in its repository', '.', false],
    ['that git ignores', 'generated', true],
  ] as const)('the diff of two folders, with a candidate %s', async ([, folder, isShown]) => {
    const { cwd, write } = project({
      '.gitignore': 'users\ngenerated\n',
      'compose.yaml': composeWith('volumes: [./conf:/c]'),
      'conf/users': 'ann of-old',
    });
    const baseline = temporaryFolder();
    for (const name of ['blackstart.yaml', 'compose.yaml', 'conf']) {
      cpSync(join(cwd, name), join(baseline, name), { recursive: true });
      cpSync(join(cwd, name), join(cwd, 'generated', name), { recursive: true });
    }
    write(`${folder}/conf/users`, 'ann of-new');
    cpSync(join(baseline, 'conf/users'), join(baseline, 'conf/gone/users'));
    write(`${folder}/conf/key.json`, '{"d": "of-key", "kty": "RSA"}');
    const words = ['gate', '--baseline', baseline, '--candidate', folder, '--dry-run'];
    const { stdout } = await runInProcess(words, {
      cwd,
      env: { XDG_CACHE_HOME: temporaryFolder() },
    });
    expect(stdout).toContain('conf/users: changed');
    expect(stdout.match(/of-\w+/g) ?? []).toEqual(isShown ? ['of-old', 'of-old', 'of-new'] : []);
  });

  test('and it rules out a pass of the runs', async () => {
    const { write, gate } = project({});
    write('compose.yaml', composeWith('ports: ["80:80"], restart: always'));
    expect(await gate()).toMatchObject({ status: 2, scenarios: ['blackout', 'failover'] });
    expect(await gate('--accept', 'services.*.ports')).toMatchObject({ status: 0 });
  });
});

describe('a change of blackstart.yaml', () => {
  const BOTH = ['blackout', 'failover'];
  const ALL = ['blackout', 'blackout-of-baseline', 'failover', 'failover-of-baseline'];

  test.for<[string, string | RegExp, string, string, readonly string[]]>([
    ['a scenario', / {2}- name: blackout.*/s, '', 'scenarios.blackout', BOTH],
    ['a limit', '20s', '60s', 'scenarios.failover.expect', ALL.toSpliced(1, 1)],
    ['a fault', '22s', '2s', 'scenarios.failover.schedule', ALL.toSpliced(1, 1)],
    ['a node', '[a, b]', '[b]', 'topology.systems.kv.nodes', ALL],
    ['the proxy', ', through: "proxy:6379"', '', 'topology.systems.kv.through', ALL],
    [
      'nothing',
      '[nothing-lost]',
      '[nothing-lost, { measure: rpo, atMost: 1s }]',
      'blackstart.yaml',
      BOTH,
    ],
  ])('that weakens %s is named, and run', async ([, from, to, setting, scenarios]) => {
    const { edit, gate } = project({});
    edit('blackstart.yaml', from, to);
    expect(await gate()).toMatchObject({ status: 0, lines: [`exercised: ${setting}`], scenarios });
  });

  test('is not judged if the baseline’s test cannot run', async () => {
    const { edit, gate } = project({});
    edit('blackstart.yaml', / {2}- name: blackout.*/s, '');
    expect((await gate('--scenario', 'failover')).lines).toEqual([
      'not judged: scenarios.blackout',
    ]);
    edit('blackstart.yaml', '[a, b]', '[b]');
    edit('compose.yaml', / {2}a:.*\n/, '');
    expect(await gate()).toMatchObject({
      status: 2,
      lines: expect.arrayContaining(['not judged: topology.systems.kv.nodes']),
      scenarios: BOTH,
    });
  });
});

describe('the settings of the gate', () => {
  const accepting = `${SCENARIOS}gate: { accept: ['services.*.ports', conf/] }\n`;

  test('only the baseline accepts, and a mounted file is still run', async () => {
    const { cwd, write, edit, gate } = project({
      'compose.yaml': composeWith('volumes: [./conf:/c], ports: [80]'),
    });
    write('blackstart.yaml', accepting);
    edit('compose.yaml', '[80]', '[81]');
    expect(await gate()).toMatchObject({
      status: 2,
      lines: expect.arrayContaining(['harmless: gate.accept']),
    });
    commit(cwd);
    edit('compose.yaml', '[81]', '[82]');
    write('conf/x', 'new');
    expect(await gate()).toMatchObject({
      status: 0,
      lines: ['accepted: services.a.ports', 'exercised: conf/x'],
    });
  });

  test('a title needs no run, also with a shared image', async () => {
    const { edit, gate } = project({ 'compose.yaml': composeWith(`image: "${base}"`) });
    edit('blackstart.yaml', 'All lose power', 'Blackout');
    expect(await gate()).toMatchObject({ status: 0, scenarios: undefined });
  });

  test('the baseline’s test does not ask for a retired service', async () => {
    const { write, edit, gate } = project({});
    write('blackstart.yaml', `${SCENARIOS.replace('[a, b]', '[b]')}gate: { retired: [a] }\n`);
    await expect(gate()).rejects.toThrow('which the topology still has');
    edit('compose.yaml', / {2}a:.*\n/, '');
    expect(await gate()).toMatchObject({
      status: 0,
      lines: expect.arrayContaining(['harmless: gate.retired']),
      scenarios: ['blackout', 'failover'],
    });
  });
});

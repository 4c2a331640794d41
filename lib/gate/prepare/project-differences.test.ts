import { createHash } from 'node:crypto';
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { execaSync } from 'execa';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { inputRecord, sightingsOf } from '../../clusters/project/input-record.ts';
import { checkOut } from '../../clusters/project/revision.ts';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import type { Difference } from '../../core/user-files/difference.ts';
import type { Inputs } from '../../model/deployment/versions.ts';
import { ALL_DOCUMENTATION } from '../diff/accept.ts';
import { sharedInputs } from '../diff/project/shared-inputs.ts';
import { allDifferences, withoutRuns } from './project-gate.ts';

afterEach(() => vi.unstubAllEnvs());

const FILES = {
  '.gitignore': '.env\n*.key\n*.cnf\nsecrets/\n',
  'README.md': 'old',
  'deploy.sh': 'old',
  'ha/blackstart.yaml': '',
  'ha/compose.yaml': '',
  'ha/compose.tmpl': 'old',
  'ha/.env': 'PASSWORD=hunter2',
  'ha/conf/kv.key.in': 'old',
  'ha/conf/kv.key': 'old',
  'ha/secrets/db': 'old',
  'ha/unused.key': 'old',
};

/** A committed project in the folder `ha`. With `init`, its inputs were recorded before the commit. */
async function project(start: 'init' | 'fresh') {
  const [cache, outside] = [temporaryFolder(), temporaryFolder({ ca: 'old' })];
  vi.stubEnv('XDG_CACHE_HOME', cache);
  vi.stubEnv('XDG_STATE_HOME', temporaryFolder());
  const top = temporaryFolder(FILES);
  const home = join(top, 'ha');
  const shell = new Map([
    ['$TAG', '1'],
    ['$PERSIST', undefined],
  ]);
  const inputsIn = (folder: string): Inputs => ({
    definitions: [],
    secretFiles: [],
    remote: [],
    fromShell: shell,
    paths: ['compose.yaml', '.env', 'conf', 'secrets', outside]
      .map((name) => resolve(folder, name))
      .filter((path) => existsSync(path)),
  });
  const git = (...words: string[]) =>
    execaSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@localhost', ...words], {
      cwd: top,
    });
  const commit = () => {
    git('add', '--all');
    git('commit', '--allow-empty', '-m', 'a change');
  };
  if (start === 'init')
    inputRecord({ folder: home, version: null }).update(await sightingsOf([inputsIn(home)], []));
  git('init');
  commit();
  const write = (name: string, text = 'new') => {
    mkdirSync(dirname(resolve(home, name)), { recursive: true });
    writeFileSync(resolve(home, name), text);
  };
  const exercised: Difference[] = [];
  const gate = async (...accept: string[]) => {
    const checkout = checkOut('HEAD', home);
    const folders = { baseline: checkout.folder, candidate: home, checkout };
    const inputs = { baseline: inputsIn(checkout.folder), candidate: inputsIn(home) };
    const { verdict, message, differences } = withoutRuns(
      await allDifferences(
        { folders, arms: [], differences: exercised, accept: [...accept, ALL_DOCUMENTATION] },
        { inputs: [inputs], isEdited: false, differences: sharedInputs(inputs, folders) },
      ),
    );
    const open = differences.filter(({ status }) => status === 'not judged');
    return { verdict, message, notJudged: open.map(({ file, change }) => `${file}: ${change}`) };
  };
  const remove = (name: string) => rmSync(join(home, name), { recursive: true });
  return { cache, outside, shell, git, commit, write, remove, gate, exercised };
}

type Project = Awaited<ReturnType<typeof project>>;

describe('with the record of init', () => {
  test('an unchanged project is identical, whatever happens to an ignored file that it does not use', async () => {
    const { write, gate } = await project('init');
    write('unused.key');
    expect(await gate()).toMatchObject({
      verdict: 'pass',
      message: expect.stringMatching(/are identical$/),
    });
  });

  test.for<[string, (one: Project) => unknown]>([
    ['.env: changed', ({ write }) => write('.env')],
    ['.env: removed', ({ remove }) => remove('.env')],
    ['conf/kv.key: changed', ({ write }) => write('conf/kv.key')],
    ['conf/other.key: added', ({ write }) => write('conf/other.key')],
    ['secrets: changed db', ({ write }) => write('secrets/db')],
    ['secrets: removed db', ({ remove }) => remove('secrets')],
    [': changed ca', ({ write, outside }) => write(join(outside, 'ca'))],
    ['$TAG: changed', ({ shell }) => shell.set('$TAG', '2')],
    ['$TAG: removed', ({ shell }) => shell.set('$TAG', undefined)],
    ['$PERSIST: added', ({ shell }) => shell.set('$PERSIST', 'no')],
  ])(
    '`%s` is not judged, also beside a README and with `shared` accepted',
    async ([line, change]) => {
      const one = await project('init');
      change(one);
      one.write('../README.md');
      expect(await one.gate('shared')).toMatchObject({
        verdict: 'unknown',
        notJudged: [expect.stringContaining(line)],
      });
    },
  );

  test('neither a second gate nor a commit excuses a change, and an accepted one counts for later baselines', async () => {
    const { write, commit, gate } = await project('init');
    write('.env');
    await gate();
    commit();
    expect((await gate()).notJudged).toEqual(['.env: changed']);
    expect((await gate('.env')).verdict).toBe('pass');
    expect((await gate()).notJudged).toEqual(['.env: changed']);
    commit();
    expect((await gate()).verdict).toBe('pass');
  });

  test('a tracked file that an earlier commit removed is no change', async () => {
    const { remove, commit, gate } = await project('init');
    remove('conf/kv.key.in');
    commit();
    expect((await gate()).verdict).toBe('pass');
  });

  test('the record allows no guess at a secret without the key, which is not in the cache', async () => {
    const recordOf = ({ cache }: Project) =>
      globSync(join(cache, 'blackstart/inputs/*'))
        .map((path) => readFileSync(path, 'utf8'))
        .join();
    const digestIn = (text: string) => /"\$TAG":"(\w+)"/.exec(text)?.[1];
    const [one, other] = [recordOf(await project('init')), recordOf(await project('init'))];
    expect(digestIn(one)).not.toBe(digestIn(other));
    const plain = createHash('sha256').update(FILES['ha/.env']).digest('hex').slice(0, 12);
    expect(one).not.toMatch(new RegExp(`hunter2|${plain}`));
  });
});

describe('in a fresh job', () => {
  test('a README passes, and the verdict names what was not compared', async () => {
    const { write, gate } = await project('fresh');
    write('../README.md');
    const { verdict, message } = await gate();
    expect([verdict, message]).toEqual(['pass', expect.stringMatching(/not compared.*\.env/)]);
    expect(message).not.toContain('identical');
  });

  test('no change at all is unknown, also in a second gate, which sees an edit since the first', async () => {
    const { write, gate } = await project('fresh');
    expect(await gate()).toMatchObject({ verdict: 'unknown', notJudged: [] });
    expect(await gate()).toMatchObject({ verdict: 'unknown', notJudged: [] });
    expect((await gate('shared')).verdict).toBe('pass');
    write('.env');
    expect((await gate('shared')).notJudged).toEqual(['.env: changed']);
  });

  test.for(['compose.tmpl', '../deploy.sh'])(
    '%s, which no run reads, is not judged until it is accepted by its name',
    async (name) => {
      const { write, gate } = await project('fresh');
      write(name);
      expect((await gate('shared')).notJudged).toEqual([`${name}: changed`]);
      expect((await gate(name)).verdict).toBe('pass');
    },
  );

  test.for([
    ['.env.example', '# The size.\n\nA=1\nB="x\n#y"\n', 'pass'],
    ['template.env', 'A=1\nB="x\n#y"\n# C=2\n', 'pass'],
    ['template.env', 'A=2\nB="x\n#y"\n', 'unknown'],
    ['template.env', 'A=1\nB="x\n#z\n#y"\n', 'unknown'],
    ['template.env', 'A=1\nB="x\n#y"\nulimit -n 10\n', 'unknown'],
    ['env.c', '#define C\nA=1\nB="x\n#y"\n', 'unknown'],
  ] as const)('an unread %s that becomes %j gives %s', async ([name, text, verdict]) => {
    const { write, commit, gate } = await project('fresh');
    write(name, 'A=1\nB="x\n#y"\n');
    commit();
    write(name, text);
    expect((await gate('shared')).verdict).toBe(verdict);
  });

  test('a new or removed unread file is not judged, but a report is ignored', async () => {
    const { write, remove, git, gate } = await project('fresh');
    write('docs/compose.j2');
    write('reports/20270105-120000-abcdef-blackout/history.jsonl');
    remove('compose.tmpl');
    git('add', '--all');
    expect((await gate()).notJudged).toEqual(['compose.tmpl: removed', 'docs/compose.j2: added']);
  });

  test('an ignored file is not judged if its template has changed in a mounted folder', async () => {
    const { write, gate } = await project('fresh');
    write('conf/kv.key.in');
    expect((await gate('shared')).notJudged).toEqual(['conf/kv.key: used by both versions']);
  });

  const mountChanged = ({ write, git, exercised }: Project) => {
    write('conf/settings.yml');
    git('add', '--all');
    exercised.push({ file: 'conf/settings.yml', change: 'added', status: 'exercised', reason: '' });
  };

  test.for([
    ['conf/db.cnf', 'conf/db.cnf', 'new'],
    ['secrets/db.conf', 'secrets', 'new'],
    ['secrets/patroni.yml', 'secrets', 'new'],
    ['secrets/Caddyfile', 'secrets', ':80 {\n  reverse_proxy web:80\n}\n'],
    ['secrets/users.acl', 'secrets', 'user replica on >hunter2 +psync\r\n'],
    ['secrets/plugin.jar', 'secrets', 'PK\x03\x04\0\0'],
  ] as const)(
    'the ignored %s is not judged if the runs get a changed file',
    async ([path, input, text]) => {
      const one = await project('fresh');
      const { write, gate } = one;
      write(path, text);
      write('compose.yaml', '# a comment');
      expect((await gate('shared')).notJudged).toEqual([]);
      mountChanged(one);
      expect((await gate('shared')).notJudged).toEqual([`${input}: used by both versions`]);
      expect((await gate('shared', input)).notJudged).toEqual([]);
    },
  );

  test('credentials and the files of the host are not taken for generated files', async () => {
    const one = await project('fresh');
    one.write('.env', '# The database.\r\nexport TITLE="a b"\r\nuser=root\r\n\r\nA = 1\r\n');
    one.write('secrets/htpasswd', 'ann:$apr1$a$b\nbob:$apr1$c$d\n');
    one.write('secrets/db.crt', 'Bag Attributes\n-----BEGIN CERTIFICATE-----\nMIIB\n');
    one.write('secrets/empty', '');
    one.write(join(one.outside, 'localtime'), 'TZif2\0\0');
    mountChanged(one);
    expect((await one.gate('shared')).notJudged).toEqual([]);
  });
});

// Gates on a Compose project that end without a run, and so start no cluster.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { setUpCompose } from '../../testing/compose-examples.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

beforeAll(async () => {
  await setUpCompose();
});

const composeWith = (more: string): string => `services:
  a: { build: { context: ., args: { BASE: $BLACKSTART_BASE_IMAGE } }, volumes: ["./conf:/conf"] }
  b: { image: $BLACKSTART_BASE_IMAGE, pull_policy: never, ${more} }`;

const FILES = {
  'blackstart.yaml': `
topology: { compose: { files: [compose.yaml], systems: { kv: { protocol: redis, nodes: [a] } } } }
scenarios:
  - name: blackout
    title: All lose power
    workloads: [set: { on: kv }]
    schedule: [{ at: 1s, fault: { power-cycle: { offFor: 3s } }, target: all }]
    expect: [nothing-lost]`,
  'compose.yaml': composeWith(''),
  Dockerfile: 'ARG BASE\nFROM $BASE\n',
  'conf/a.conf': 'old',
};

type Files = Readonly<Record<string, string>>;

/** Each call has folders of its own, as another host would. */
async function gate(before: Files, after: Files, ...words: string[]) {
  const [baseline = '', cwd = ''] = [before, after].map((own) =>
    temporaryFolder({ ...FILES, ...own }),
  );
  const result = await runInProcess(['gate', '--baseline', baseline, ...words], { cwd });
  return { ...result, cwd, output: result.stdout + result.stderr };
}

const UNBUILDABLE = { Dockerfile: `${FILES.Dockerfile}COPY absent /\n` };

test.for([
  ['whose image does not build', UNBUILDABLE, /could not build/],
  [
    'whose image is missing',
    { 'compose.yaml': FILES['compose.yaml'].replace(/image: \S+/, 'image: absent/one,') },
    /absent\/one/,
  ],
  ['that Compose rejects', { 'compose.yaml': composeWith('restrt: always') }, /restrt/],
] as const)('a candidate %s fails, and such a baseline does not', async ([, broken, why]) => {
  const { status, cwd, output } = await gate({}, broken);
  expect(status, output).toBe(1);
  const [report = ''] = globSync(join(cwd, 'reports/gate-*/gate.json'));
  expect(JSON.parse(readFileSync(report, 'utf8')).because).toMatch(why);
  expect((await gate(broken, broken)).status).toBe(64);
});

test('the values of both arms are masked, as Compose reads them', async () => {
  const filesOf = (number: number) => ({
    'compose.yaml': composeWith(
      'command: [">$ADMIN", $PORT], labels: { a: "x$LICENCE" }, env_file: [b.env]',
    ),
    '.env': `ADMIN="Adm1n\\"7f3a#${number}" # quoted\nPORT=637${number}\nLICENCE=L1c-\${PORT}-91c2\n`,
    'b.env': `MONITOR=M0nitor-55e1b7d${number}\n`,
  });
  const { output } = await gate(filesOf(1), filesOf(2), '--dry-run', '--json');
  expect(output).toMatch(/6371.*6372/s);
  expect(output).not.toMatch(/Adm1n|7f3a|L1c|M0nitor/);
});

test('shards from two checkouts merge, unless a file or an image differs', async () => {
  const shard = async (index: number, files: Files) =>
    (await gate(files, files, '--shard', `${index}/2`, '--accept', 'shared')).cwd;
  const first = await shard(1, {});
  const merge = (second: string) => runInProcess(['merge', first, second], { cwd: first });
  expect(await merge(await shard(2, { 'job.txt': 'no input' }))).toMatchObject({ status: 0 });
  const other = { 'conf/a.conf': 'new', Dockerfile: `${FILES.Dockerfile}USER 1\n` };
  expect(await merge(await shard(2, other))).toMatchObject({
    status: 64,
    stderr: expect.stringMatching(/different file conf\/a.conf: .*build context of a\b/),
  });
});

import { appendFileSync, cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { differences } from '../../suites/support/outcome.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { judgeFile } from '../run/store/judge-file.ts';
import { EXAMPLES, setUpCompose } from './testing/compose-examples.ts';
import { shortenBlackout } from './testing/init-project.ts';
import { yamlExamples } from './testing/manual-examples.ts';
import { runInProcess } from './testing/run-in-process.ts';

beforeAll(async () => void (await setUpCompose()));

/** A copy of an example, as its owner has it before the first `init`. */
function project(name: string): string {
  const top = temporaryFolder();
  cpSync(EXAMPLES, top, { recursive: true });
  rmSync(join(top, name, 'blackstart.yaml'));
  return join(top, name);
}

/** Runs `init`, and then its first power cut of all machines. */
async function blackout(cwd: string) {
  const init = await runInProcess(['init'], { cwd });
  expect(init.status, init.stderr).toBe(0);
  shortenBlackout(cwd);
  const { status, stdout, stderr } = await runInProcess(['run', 'blackout', '--verbose'], { cwd });
  expect(status, stdout + stderr).toBeLessThan(3);
  const { verdict } = await judgeFile(join(cwd, 'reports', 'latest', 'history.jsonl'));
  return { status, verdict, output: stdout + stderr };
}

test('a Compose project that flushes every write goes from init to a pass in a power cut', async () => {
  const { status, verdict, output } = await blackout(project('redis'));
  expect(differences(verdict, { failsBy: [] }), output).toEqual([]);
  expect(verdict.judgements.map(({ measure }) => measure.name)).toContain('lost-writes');
  expect(output).toMatch(/All \d+ old records in \w+ are intact/);
  expect(status).toBe(0);
});

// An append-only file that is not flushed may end in zeros, and Redis would then not start.
test('with hourly snapshots, the same project loses acknowledged writes and keeps its old data', async () => {
  const cwd = project('redis');
  const file = join(cwd, 'config', 'redis.conf');
  appendFileSync(file, 'appendonly no\nsave 3600 1\n');
  const { status, verdict, output } = await blackout(cwd);
  expect(differences(verdict, { failsBy: ['lost-writes'] }), output).toEqual([]);
  expect(output).toMatch(/All \d+ old records in \w+ are intact/);
  expect(output).toMatch(/ had appendonly=no; .*save=.*3600 1/);
  expect(status).toBe(1);
});

/** The reader's project of a page that is not about Galera. */
const OWN_PROJECTS: Record<string, string> = {
  'docs/guides/runbooks.md': 'services: { e1: &e { image: example/etcd }, e2: *e, e3: *e, e4: *e }',
};

// lib/manual.test.ts has the other examples, which need no Compose.
test.for(yamlExamples().filter(({ kind }) => kind === 'project'))(
  'the example at $place passes a dry run',
  async ({ page, text }) => {
    const own = OWN_PROJECTS[page];
    const cwd = own ? temporaryFolder({ 'compose.yaml': own }) : project('galera');
    writeFileSync(join(cwd, 'blackstart.yaml'), text);
    const { status, stderr } = await runInProcess(['run', '--dry-run'], { cwd });
    expect(status, stderr).toBe(0);
  },
);

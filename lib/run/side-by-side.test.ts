import { existsSync, globSync, mkdirSync, readlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { slowHostIn } from '../cli/commands/run/shared-host.ts';
import { messageOf } from '../core/errors/errors.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import type { HistoryEvent } from '../history/history.ts';
import type { Verdict } from '../judge/verdict/verdict.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { failed } from '../report/testing/failed-run.ts';
import { reportRun } from './report-run.ts';
import type { Attempt, Recorded } from './run-group.ts';
import { chooseScenarios, loadScenarios } from './selection/suites.ts';
import { runSideBySide } from './side-by-side.ts';

const [galera, redis] = chooseScenarios(await loadScenarios(undefined), [
  'galera-kill',
  'redis-process',
]) as [Scenario, Scenario];

/** How a run of a group ends. By default it is shared, and passes. */
interface Ending extends Partial<Verdict> {
  readonly events?: readonly HistoryEvent[];
  readonly error?: Error;
  readonly isShared?: boolean;
}

/** Runs one trial for each ending. A trial without an ending has another topology. */
async function run(endings: Record<string, Ending | undefined>, stop?: 'signal' | 'error') {
  const reports = temporaryFolder();
  const interruption = new AbortController();
  const log: string[] = [];
  const notes: Record<string, string> = {};
  const recorded = (name: string, { events = [], ...changes }: Ending): Recorded => {
    const { verdict, ...report } = failed(events, {
      kind: changes.kind ?? 'pass',
      header: { seed: 7 },
    });
    const folder = join(reports, name);
    mkdirSync(folder);
    writeFileSync(join(folder, 'history.jsonl'), `${JSON.stringify(report.history.header)}\n`);
    const changed = { ...report, verdict: { ...verdict, ...changes } };
    return { folder, report: changed, slowHost: slowHostIn(changed) };
  };
  const attemptOf = (name: string, { error, isShared = true, ...ending }: Ending = {}): Attempt =>
    error ? { error, isShared } : { ...recorded(name, ending), isShared };
  const trials = Object.keys(endings).map((name) => ({
    name,
    scenario: endings[name] ? galera : redis,
  }));
  const outcomes = runSideBySide(trials, {
    signal: interruption.signal,
    group: async (some) => {
      log.push(`group ${some.map(({ name }) => name)}`);
      if (stop === 'signal') interruption.abort(new Error('stopped'));
      return new Map(some.toReversed().map((one) => [one, attemptOf(one.name, endings[one.name])]));
    },
    alone: async ({ name }, seed) => {
      if (stop === 'error') throw new Error('stopped');
      log.push(`alone ${name}, seed ${seed}`);
      return reportRun(recorded(`${name}-alone`, {}));
    },
  });
  let error: string | undefined;
  for await (const outcome of outcomes) {
    if ('error' in outcome) {
      error = messageOf(outcome.error);
      break;
    }
    log.push(`result ${basename(outcome.folder)}`);
    if (outcome.note !== undefined) notes[outcome.job.name] = outcome.note;
  }
  return { log, notes, error, reports };
}

test('results come in the order of the file, and latest is the last one', async () => {
  const { log, notes, reports } = await run({ a: {}, b: undefined, c: {} });
  expect(log).toEqual([
    'group a,c',
    'result a',
    'alone b, seed undefined',
    'result b-alone',
    'result c',
  ]);
  expect(notes).toEqual({});
  expect(readlinkSync(join(reports, 'latest'))).toBe('c');
});

test.for(['unknown', 'error'] as const)(
  'a shared run that ends as %s is repeated alone with its seed, and kept in the folder of that run',
  async (kind) => {
    const { log, notes, reports } = await run({ a: { kind, because: 'it was slow' }, b: {} });
    expect(log).toEqual(['group a,b', 'alone a, seed 7', 'result a-alone', 'result b']);
    const page = join(reports, 'a-alone', 'side-by-side', 'report.html');
    expect(notes['a']).toContain(`it was ${kind}: it was slow. See ${page}`);
    expect(existsSync(page)).toBe(true);
    expect(globSync('[ab]*/junit.xml', { cwd: reports }).toSorted()).toEqual([
      'a-alone/junit.xml',
      'b/junit.xml',
    ]);
  },
);

test('a shared run that could not start is repeated alone', async () => {
  const { log, notes, error } = await run({ a: {}, b: { error: new Error('too little memory') } });
  expect(log).toEqual(['group a,b', 'result a', 'alone b, seed undefined', 'result b-alone']);
  expect(notes['b']).toContain('too little memory');
  expect(error).toBeUndefined();
});

test.for<[string, Ending]>([
  ['a failure', { kind: 'fail' }],
  ['an error after a violated limit', { kind: 'error', judgements: failed([]).verdict.judgements }],
  ['an error after damage', { kind: 'error', damage: ['3 writes were lost'] }],
])('%s is never repeated, and says that it was not alone', async ([, ending]) => {
  const { log, notes } = await run({ a: ending, b: {} });
  expect(log).toEqual(['group a,b', 'result a', 'result b']);
  expect(notes['a']).toContain('it ran beside other scenarios. To run it alone: ');
});

test('a pass on an overloaded host says so', async () => {
  const times = { t: 12_000, loopDelayMaxMs: 1, latenessMaxMs: 1 };
  const events = [
    { ...times, type: 'harness', cpuStealPercent: 0, cpuPressurePercent: 97 },
  ] as const;
  const { notes } = await run({ a: { events }, b: {} });
  expect(notes).toEqual({ a: expect.stringContaining('scenarios, and this host was slow') });
});

test('a run of a group that was alone is not repeated', async () => {
  const unknown = await run({ a: { kind: 'unknown', isShared: false }, b: {} });
  expect(unknown).toMatchObject({ log: ['group a,b', 'result a', 'result b'], notes: {} });
  const broken = await run({ a: { error: new Error('no playbook'), isShared: false }, b: {} });
  expect(broken).toMatchObject({ log: ['group a,b', 'result b'], error: 'no playbook' });
});

test.for(['signal', 'error'] as const)(
  'after a stop by %s, the finished runs are still reported',
  async (stop) => {
    const { log, error } = await run(
      { a: { kind: 'unknown' }, b: undefined, c: { kind: 'fail' } },
      stop,
    );
    expect(log).toEqual(['group a,c', 'result a', 'result c']);
    expect(error).toBe('stopped');
  },
);

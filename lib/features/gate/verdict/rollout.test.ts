import { describe, expect, test } from 'vitest';
import type { Difference } from '../../../core/user-files/difference.ts';
import type { GatePlan, PlannedRollout } from '../plan/plan.ts';
import {
  GOOD,
  gateOf,
  type LiteralRun,
  planOf,
  recoversIn,
  times,
  trialsOf,
} from '../testing/literal-samples.ts';
import { rehearsed } from '../testing/simulated-gate.ts';
import { judgeGate } from './judge.ts';
import { differencesAsRead, NOT_READ } from './unread-files.ts';

const planned: PlannedRollout = { name: 'rollout', limits: [], canRun: true };
const broken: LiteralRun = { verdict: 'error', error: { code: 'ENGINE_GONE', message: '' } };
const losing: LiteralRun = { verdict: 'fail', rehearsal: rehearsed({}) };
const slow = times(4, recoversIn(10_000));

const gate = (rollout: readonly LiteralRun[], changes: Partial<GatePlan> = {}, candidate = GOOD) =>
  judgeGate({
    plan: { ...planOf({ a: 1 }), rollouts: [planned], ...changes },
    trials: [
      ...trialsOf(GOOD, candidate),
      ...trialsOf([{ rehearsal: rehearsed() }], rollout, 'rollout'),
    ],
  });

test.each<[string, string, LiteralRun[]]>([
  ['passes', 'pass', [{}]],
  ['was not run', 'unknown', []],
  ['never began', 'unknown', [{ samples: [] }]],
  ['failed before it began', 'unknown', [{ samples: [], verdict: 'fail' }]],
  ['is inconclusive', 'unknown', [{ verdict: 'unknown' }]],
  ['fails', 'fail', [losing]],
  ['lost Docker', 'error', [broken]],
])('good samples and a rollout that %s give %s', (_, kind, rollout) => {
  expect(gate(rollout).kind).toBe(kind);
});

test('a rollout that cannot apply the whole change can fail, but not pass', () => {
  const rollouts = [{ ...planned, gap: { because: 'a host was added', next: '' } }];
  expect(gate([{}], { rollouts }).kind).toBe('unknown');
  expect(gate([losing], { rollouts }).kind).toBe('fail');
});

test('every rollout must pass', () => {
  expect(gate([{}], { rollouts: [planned, { ...planned, name: 'other' }] }).kind).toBe('unknown');
});

test('no rollout hides a regression of the samples', () => {
  const rollouts = [planned, { ...planned, name: 'other' }];
  const expected = { kind: 'fail', because: gateOf(GOOD, slow).because };
  for (const rollout of [[], [{}], [broken]])
    expect(gate(rollout, { rollouts }, slow)).toMatchObject(expected);
});

test('a rollout that fails ends the sampling', () => {
  expect(gate([losing], {}, [])).toMatchObject({
    kind: 'fail',
    isSure: true,
    needs: [],
  });
});

describe('changed files', () => {
  const ifUnread = ['x', 'y'].map(
    (file): Difference => ({ file, change: 'added', status: 'not judged', reason: '' }),
  );
  const changedFiles = { ifUnread, isWholeChange: true };
  const readsNone = [{ filesRead: ['site.yml'] }];

  test('do not pass if no playbook read any of them, but can fail', () => {
    expect(gate(readsNone, { changedFiles })).toMatchObject({
      kind: 'unknown',
      because: expect.stringContaining('x, y'),
    });
    expect(gate(readsNone, { changedFiles }, slow).kind).toBe('fail');
  });

  test('pass if a part of the change was tested, and the rest is named', () => {
    expect(gate([{ filesRead: ['x'] }], { changedFiles })).toMatchObject({
      kind: 'pass',
      because: expect.stringMatching(/no playbook read it: y$/),
    });
    expect(gate(readsNone, { changedFiles: { ifUnread, isWholeChange: false } }).kind).toBe('pass');
  });

  test('count as read if it is not known what the playbooks read', () => {
    expect(gate([{}], { changedFiles }, times(4, { filesRead: [] })).kind).toBe('pass');
    expect(gate([], { changedFiles, rollouts: [] }).kind).toBe('pass');
  });

  test('are listed as unread, unless they were accepted', () => {
    const listed = ifUnread.map(
      (one): Difference => ({ ...one, status: one.file === 'x' ? 'accepted' : 'exercised' }),
    );
    const plan = {
      ...planOf({}),
      rollouts: [planned],
      changedFiles: { ifUnread, isWholeChange: false },
    };
    const found = differencesAsRead(listed, plan, trialsOf([], readsNone, 'rollout'));
    expect(Object.fromEntries(found.map(({ file, reason }) => [file, reason]))).toEqual({
      x: '',
      y: NOT_READ,
    });
  });
});

test('an inconclusive rollout does not end the gate before the final read', () => {
  const live = trialsOf(GOOD, GOOD).flatMap(({ samples }) => samples);
  expect(
    judgeGate({ plan: { ...planOf({ a: 1 }), rollouts: [planned] }, trials: [], live }),
  ).toMatchObject({ kind: 'unknown', isSure: false });
});

test('no file counts as unread if none has changed, or if one rollout may have read it', () => {
  expect(gate([{ filesRead: [] }]).kind).toBe('pass');
  const ifUnread: Difference[] = [{ file: 'x', change: 'added', status: 'not judged', reason: '' }];
  const plan = {
    ...planOf({ a: 1 }),
    rollouts: [planned, { ...planned, name: 'other' }],
    changedFiles: { ifUnread, isWholeChange: true },
  };
  const trials = [
    ...trialsOf(GOOD, GOOD),
    ...trialsOf([], [{ filesRead: [] }], 'rollout'),
    ...trialsOf([], [{}], 'other'),
  ];
  expect(judgeGate({ plan, trials }).kind).toBe('pass');
});

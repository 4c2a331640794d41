import { expect, test } from 'vitest';
import type { Difference } from '../../../core/user-files/difference.ts';
import type { ChangedFile, ChangedPart } from '../../../model/deployment/changed-parts.ts';
import { virtualClock } from '../../../testing/simulated/virtual-clock.ts';
import { withAccepted } from '../../diff/accept.ts';
import { runGate } from '../../run/run-gate.ts';
import { GOOD, gateOf } from '../../testing/literal-samples.ts';
import {
  type Simulation,
  simulatedPlan,
  simulatedRehearsal,
  simulatedRuns,
} from '../../testing/simulated-gate.ts';
import { differencesAsUsed, withUnusedParts } from './unused.ts';

interface Case {
  /** The marks of the candidate on new machines, and in the rehearsal. */
  readonly installed?: readonly string[];
  readonly rehearsed?: readonly string[];
  readonly version?: string;
  readonly accept?: readonly string[];
  readonly candidateMs?: number;
  readonly isDecidedEarly?: boolean;
}

/** The tasks One and Two of one file have changed. */
async function gate({
  installed = [],
  rehearsed = [],
  version = 'candidate',
  accept = [],
  candidateMs = 5_000,
  isDecidedEarly = true,
}: Case) {
  const difference = {
    file: 'site.yml',
    change: 'changed',
    status: 'not judged',
    reason: '',
  } as const;
  const parts = ['One', 'Two'].map(
    (setting): ChangedPart => ({
      kind: 'task',
      before: [setting],
      after: [setting],
      difference: withAccepted({ ...difference, setting }, accept),
    }),
  );
  const files: ChangedFile[] = [{ difference, before: ['site.yml'], after: ['site.yml'], parts }];
  const simulation: Simulation = {
    scenarios: {
      a: [
        {
          limitMs: 60_000,
          costs: ({ arm }) => ({ rtoMs: arm === 'candidate' ? candidateMs : 5_000 }),
        },
      ],
    },
  };
  const plan = simulatedPlan(simulation, {
    rehearsals: [{ name: 'rehearsal', limits: [], canRun: true }],
    changedParts: {
      topologies: [{ versions: { baseline: 'baseline', candidate: 'candidate' }, files }],
      isWholeChange: true,
      isDecidedEarly,
    },
  });
  const clock = virtualClock();
  const order = new Set<string>();
  const result = await clock.run(() =>
    runGate({
      plan,
      clock,
      onUnused: () => order.add('warning'),
      provision: async (arm, onUsage) =>
        void onUsage({ version: arm, marks: arm === 'candidate' ? installed : [] }),
      runner: async (key, control) => {
        if (key.scenario !== 'a')
          return {
            ...simulatedRehearsal(key, 'pass'),
            usages: [{ version, marks: ['read site.yml', ...rehearsed] }],
          };
        order.add('samples');
        return simulatedRuns(simulation, clock)(key, control);
      },
    }),
  );
  const listed = differencesAsUsed([{ ...difference, status: 'exercised' }], { ...result, plan });
  return {
    ...result.judgement,
    order: [...order],
    listed: listed.map(({ setting, status }) => `${setting} ${status}`),
  };
}

test('a task may run only on new machines, and a handler must run on the cluster with data', async () => {
  expect(await gate({ installed: ['ran One'], rehearsed: ['handled Two'] })).toMatchObject({
    kind: 'pass',
    order: ['samples'],
  });
  expect(await gate({ installed: ['ran One', 'handled Two'] })).toMatchObject({
    kind: 'unknown',
    code: 'unused-part',
    order: [],
    listed: ['Two not judged', 'One exercised'],
  });
});

test('a task that never ran is accepted by its name, which accepts no other', async () => {
  expect(await gate({ rehearsed: ['ran One'], accept: ['Two'] })).toMatchObject({
    kind: 'pass',
    listed: ['Two accepted', 'One exercised'],
  });
  expect(await gate({ rehearsed: ['ran One'], accept: ['One'] })).toMatchObject({
    kind: 'unknown',
  });
});

test('what a control or a rollback has run is no evidence for the candidate', async () => {
  expect(await gate({ rehearsed: ['ran One', 'ran Two'], version: 'baseline' })).toMatchObject({
    kind: 'unknown',
  });
});

test('no sample is taken if nothing of the change has run', async () => {
  expect(await gate({ installed: ['skipped One'] })).toMatchObject({
    kind: 'unknown',
    code: 'unused-part',
    listed: ['One not judged', 'Two not judged'],
    order: [],
  });
});

test('the samples are taken if one of them may still use the change', async () => {
  expect(await gate({ isDecidedEarly: false, candidateMs: 20_000 })).toMatchObject({
    kind: 'fail',
    order: ['warning', 'samples'],
  });
});

test.for<[Partial<Difference>, string, boolean]>([
  [{}, 'ran', true],
  [{}, 'skipped', false],
  [{ file: 'other.yml' }, 'ran', false],
  [{ setting: 'Two' }, 'ran', false],
  [{ line: 9 }, 'ran', false],
])(
  'a task of another topology with %j that %s covers an unused one: %s',
  ([other, use, covers]) => {
    const own: Difference = {
      file: 'site.yml',
      setting: 'One',
      line: 1,
      change: 'changed',
      status: 'not judged',
      reason: '',
    };
    const topologies = Object.entries({ a: own, b: { ...own, ...other } }).map(
      ([candidate, difference]) => ({
        versions: { baseline: '', candidate },
        files: [{ difference, before: ['x'], after: ['x'] }],
      }),
    );
    const plan = simulatedPlan(
      { scenarios: {} },
      {
        rehearsals: [{ name: 'rehearsal', limits: [], canRun: true }],
        changedParts: { topologies, isWholeChange: true, isDecidedEarly: false },
      },
    );
    const provisioned = [{ version: 'b', marks: [`${use} x`] }];
    const { kind } = withUnusedParts(gateOf(GOOD, GOOD), { plan, runs: [], provisioned });
    expect(kind).toBe(covers ? 'pass' : 'unknown');
  },
);

test('a gate that ended before any playbook calls no file unused', () => {
  const difference = { file: 'a.cnf', change: 'changed', status: 'exercised', reason: '' } as const;
  const unused = { ...difference, status: 'not judged' } as const;
  const plan = simulatedPlan(
    { scenarios: {} },
    {
      rehearsals: [{ name: 'rehearsal', limits: [], canRun: true }],
      changedParts: {
        topologies: [
          {
            versions: { baseline: 'baseline', candidate: 'candidate' },
            files: [{ difference: unused, before: ['a.cnf'], after: ['a.cnf'] }],
          },
        ],
        isWholeChange: true,
        isDecidedEarly: true,
      },
    },
  );
  expect(differencesAsUsed([difference], { plan, runs: [] })).toEqual([difference]);
  const provisioned = [{ version: 'candidate', marks: [] }];
  expect(differencesAsUsed([difference], { plan, runs: [], provisioned })).toMatchObject([
    { status: 'not judged' },
  ]);
});

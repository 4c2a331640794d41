import { expect, test } from 'vitest';
import { HarnessError } from '../../core/errors/errors.ts';
import { seconds } from '../../core/text/duration.ts';
import { diskReadOnly } from '../../faults/disk/read-only.ts';
import { reset } from '../../faults/network/reset.ts';
import { none } from '../../faults/none.ts';
import { powerCycle } from '../../faults/power/power-cycle.ts';
import { reboot } from '../../faults/power/reboot.ts';
import { crash } from '../../faults/process/crash.ts';
import { kill } from '../../faults/process/kill.ts';
import { pause } from '../../faults/process/pause.ts';
import { restart } from '../../faults/process/restart.ts';
import { stop } from '../../faults/process/stop.ts';
import { clockSkew } from '../../faults/resources/clock-skew.ts';
import { cpuStarve } from '../../faults/resources/cpu-starve.ts';
import { memorySqueeze } from '../../faults/resources/memory-squeeze.ts';
import { nothingLost, rto } from '../../judge/measures/assertions.ts';
import { measures } from '../../judge/measures/index.ts';
import { literalHistory } from '../../judge/measures/testing/literal-history.ts';
import { ofFault } from '../../judge/verdict/assertion-modifiers.ts';
import { downNodesIn } from '../../judge/verdict/down-nodes.ts';
import { judge } from '../../judge/verdict/judge.ts';
import { codesOf } from '../../judge/verdict/testing/codes.ts';
import type { Verdict } from '../../judge/verdict/verdict.ts';
import type { FaultSpec } from '../../model/scenario/fault.ts';
import { afterRecovery, at, type Injection } from '../../model/scenario/schedule.ts';
import { all, machine, role, rolling } from '../../model/scenario/target.ts';
import { runInMemory } from './run-in-memory.ts';

const verdictsOf = ({ judgements }: Verdict) =>
  judgements.map(({ measure, verdict }) => `${measure.name} ${verdict}`);

const lasts = seconds(2);
const killAll = at(0, kill({ downFor: lasts }), all());
const timing = { recoverWithinMs: seconds(5) };
const inTime = rto.all.atMost(seconds(4));

const restarting: readonly FaultSpec[] = [
  kill({ downFor: lasts }),
  stop({ downFor: lasts }),
  restart(),
  crash({ program: 'toyd' }),
  powerCycle({ offFor: lasts }),
  reboot({ offFor: lasts }),
  diskReadOnly({ lasts }),
];

test.each(restarting)('a cluster that exits after $kind fails by its RTO', async (fault) => {
  const { verdict } = await runInMemory({
    dials: { restarts: 'exits' },
    timing,
    schedule: [at(0, fault, all())],
    expect: [inTime, nothingLost],
  });
  expect(verdict).toMatchObject({ kind: 'fail', inconclusiveReasons: [] });
  expect(verdictsOf(verdict)).toEqual(['rto.all fail', 'lost-writes unknown', 'nodes-down fail']);
  expect(verdict.because).toMatch(/^rto.all .*; down: toy-1\/toyd since .*toy-2.*toy-3/);
});

test('nodes that hang at their start are named, with the time of the fault and their log', async () => {
  const { verdict, history } = await runInMemory({
    dials: { restarts: 'hangs' },
    timing,
    schedule: [killAll],
    expect: [inTime],
  });
  expect(verdict).toMatchObject({ kind: 'fail', inconclusiveReasons: [] });
  const killedAt = history.events.of('injected')[0]?.t ?? Number.NaN;
  expect(downNodesIn(history)).toMatchObject(
    ['toy-1', 'toy-2', 'toy-3'].map((name) => ({
      machine: name,
      state: 'silent',
      after: 'faults',
      lastLines: ['waiting for a primary'],
      sinceMs: expect.closeTo(killedAt, -3),
    })),
  );
});

test.each([
  ['exits', kill({ downFor: lasts })],
  ['hangs', kill({ downFor: lasts })],
  ['exits', diskReadOnly({ lasts })],
  ['hangs', diskReadOnly({ lasts })],
] as const)(
  'one node that %s fails the run, although the others serve (%#)',
  async (restarts, fault) => {
    const { verdict } = await runInMemory({
      dials: { restarts },
      timing,
      schedule: [at(0, fault, machine(3))],
      expect: [inTime],
    });
    expect(verdictsOf(verdict)).toEqual(['rto.all pass', 'nodes-down fail']);
    expect(verdict.because).toContain('toy-3/toyd since');
  },
);

test.each([
  ['exits', 'exited'],
  ['hangs', 'silent'],
] as const)('a node that %s in the final restart fails the run', async (restarts, state) => {
  const { verdict, history } = await runInMemory({
    dials: { restarts },
    schedule: [at(0, none({ lasts: seconds(4) }), all())],
    expect: [inTime, nothingLost],
  });
  expect(verdictsOf(verdict)).toEqual(['rto.all pass', 'lost-writes unknown', 'nodes-down fail']);
  // The other two were never started.
  expect(downNodesIn(history)).toMatchObject([{ machine: 'toy-1', state, after: 'restart' }]);
});

test.each<[string, Injection]>([
  ['waits for recovery', afterRecovery(restart(), all(), { withinMs: seconds(5) })],
  ['finds no primary', at(seconds(4), restart(), role('primary'))],
  ['finds no process', at(seconds(4), pause({ lasts }), all())],
  ['cuts the power of dead nodes', at(seconds(4), powerCycle({ offFor: lasts }), all())],
  ['skews the clock of dead nodes', at(seconds(4), clockSkew({ lasts, jumpMs: 9_000 }), all())],
])('a later fault that %s does not hide the failed RTO', async (_, later) => {
  const { verdict } = await runInMemory({
    dials: { restarts: 'exits' },
    timing,
    schedule: [killAll, later],
    expect: [ofFault(1, inTime)],
  });
  expect(verdict.inconclusiveReasons).not.toEqual([]);
  expect(verdictsOf(verdict)).toEqual(['rto.all fail', 'nodes-down fail']);
});

test.each([
  pause({ lasts: seconds(6) }),
  reset({ lasts: seconds(6) }),
  cpuStarve({ lasts: seconds(6), cpus: 0.1 }),
  clockSkew({ lasts: seconds(6), jumpMs: 9_000 }),
  memorySqueeze({ lasts: seconds(6), memoryMiB: 64 }),
])('the end of $kind is proven although the service has exited meanwhile', async (fault) => {
  const { verdict } = await runInMemory({
    dials: { restarts: 'exits' },
    timing,
    expect: [],
    schedule: [at(0, fault, machine(3)), at(seconds(3), restart(), machine(3))],
  });
  expect(verdict).toMatchObject({ kind: 'fail', inconclusiveReasons: [] });
});

test.each(restarting.filter(({ kind }) => kind !== 'disk-read-only'))(
  'if the harness does not start the nodes after $kind, the verdict is unknown',
  async (fault) => {
    const { verdict } = await runInMemory({
      dials: { restarts: 'ignored' },
      timing,
      schedule: [at(0, fault, all())],
      expect: [inTime],
    });
    expect(codesOf(verdict)).toBe('unknown unproven');
    expect(verdict.inconclusiveReasons.join()).toContain('healing');
  },
);

test('the recording outlasts a limit that is longer than the usual wait', async () => {
  const { verdict } = await runInMemory({
    dials: { recovery: 'never' },
    expect: [rto.all.atMost(seconds(80))],
  });
  expect(verdictsOf(verdict)).toEqual(['rto.all fail']);
});

test('a rolling fault waits for a node that does not listen yet before it goes on', async () => {
  const { history } = await runInMemory({
    dials: { restarts: 'hangs' },
    timing,
    expect: [],
    schedule: [at(0, restart(), rolling(all()))],
  });
  const [first, second] = history.events.of('injected');
  expect((second?.t ?? 0) - (first?.t ?? 0)).toBeGreaterThanOrEqual(seconds(60));
});

test('a scenario may allow one node to stay down', async () => {
  const { verdict } = await runInMemory({
    dials: { restarts: 'exits' },
    timing,
    schedule: [at(0, restart(), machine(1))],
    expect: [inTime, { measure: 'nodes-down', atMost: 1 }],
    waivers: [{ measure: 'lost-writes', reason: 'That node cannot be read.' }],
  });
  expect(verdict.kind).toBe('pass');
});

test('a cluster that stays down is not blamed if it needs what only a server has', async () => {
  const assertSupported = () =>
    Promise.reject(new HarnessError('PROVISION', 'no udev', { hint: '' }));
  const down = runInMemory({ dials: { restarts: 'exits' }, timing, assertSupported });
  await expect(down).rejects.toThrow('no udev');
  expect((await runInMemory({ assertSupported })).verdict.kind).toBe('pass');
});

test.for([
  ['stays down after a boot', 'exits', powerCycle({ offFor: 500 }), true],
  ['stays down without a boot', 'exits', restart(), false],
  ['returns', 'sound', powerCycle({ offFor: 500 }), false],
] as const)('what a boot lacks, if a service %s', async ([, restarts, fault, wanted]) => {
  const { verdict } = await runInMemory({
    deployment: { bootNote: 'no udev' },
    dials: { restarts },
    timing,
    schedule: [at(0, fault, machine(3))],
  });
  expect(verdict.because.endsWith('; but no udev'), verdict.because).toBe(wanted);
});

test('a guessed login explains a node that rejects it, but not one that hangs', async () => {
  const { history, verdict } = await runInMemory({
    deployment: { bootNote: 'no udev' },
    revisions: {
      refusalOf: () => undefined,
      newLoginsOf: () => [],
      ambiguousLogin: () => '$pass has several values',
      inUse: () => 'next',
      use: () => undefined,
    },
    dials: { restarts: 'hangs' },
    timing,
    schedule: [at(0, powerCycle({ offFor: 500 }), machine(3))],
  });
  expect(verdict).toMatchObject({ kind: 'fail', because: expect.stringMatching(/; but no udev$/) });
  const events = [...history.events].map((one) =>
    one.type === 'phase' && one.down
      ? { ...one, down: one.down.map((node) => ({ ...node, isRefused: true as const })) }
      : one,
  );
  expect(judge({ history: literalHistory(events, history.header), measures })).toMatchObject({
    kind: 'unknown',
    because: expect.stringContaining('$pass has several values'),
  });
});

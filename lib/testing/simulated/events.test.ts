import { expect, test } from 'vitest';
import { partition } from '../../faults/network/partition.ts';
import { powerCycle } from '../../faults/power/power-cycle.ts';
import { kill } from '../../faults/process/kill.ts';
import { wait } from '../../faults/steps/wait.ts';
import { nothingLost, rto } from '../../judge/measures/assertions.ts';
import { codesOf } from '../../judge/verdict/testing/codes.ts';
import {
  type AwaitedEvent,
  afterPrevious,
  at,
  withPrevious,
} from '../../model/scenario/schedule.ts';
import { all, eventNode, machine, role, service } from '../../model/scenario/target.ts';
import { runNotes } from '../../report/facts/faults.ts';
import { type MemoryRunOptions, runInMemory } from './run-in-memory.ts';

const first = at(1_000, kill({ downFor: 5_000 }), role('primary'), { jitterMs: 0 });
const logs = { 'lost the primary': 200, 'voting in term 7, password=hunter2secret': 430 };

/** toy-1 is killed. toy-2 logs the lines, and is the primary after a second. */
async function second(event: AwaitedEvent, target = eventNode(), more: MemoryRunOptions = {}) {
  const { history, verdict } = await runInMemory({
    dials: { logs, electionMs: 1_030 },
    schedule: [first, at(500, kill({ downFor: 1_000 }), target, { event })],
    expect: [nothingLost],
    ...more,
  });
  const [one, two] = history.events.of('injected');
  const machines = history.events.of('injection')[1]?.machines;
  const afterFirstMs = Math.round(Number(two?.t) - Number(one?.t));
  return { history, verdict, machines, afterFirstMs, since: two?.sinceEvent };
}

test('a fault hits the node of a log line, and the history has the delay and no secret', async () => {
  const { history, verdict, machines, afterFirstMs, since } = await second(
    { log: String.raw`term \d+`, afterMs: 25 },
    service('toyd', eventNode()),
  );
  expect([verdict.kind, machines, afterFirstMs]).toEqual(['pass', ['toy-2'], 455]);
  const what = 'voting in term 7, password=***';
  expect(since).toEqual({ ms: 25, resolutionMs: 1, machine: 'toy-2', what });
  expect(runNotes(history).join()).toMatch(/fault 2 came 25.* after its event on toy-2: voting/);
});

test('with previous, a fault hits the reaction to the entry above it', async () => {
  const event = { log: '^lost' };
  const schedule = [first, withPrevious(kill({ downFor: 1_000 }), eventNode(), { event })];
  const { machines, afterFirstMs } = await second(event, eventNode(), { schedule });
  expect([machines, afterFirstMs]).toEqual([['toy-2'], 200]);
});

test('a power cut at an event is proven, although the fault before it has ended the process', async () => {
  const event = { log: '^lost' };
  const schedule = [first, withPrevious(powerCycle({ offFor: 1_000 }), machine(1), { event })];
  const { verdict } = await second(event, eventNode(), { schedule });
  expect(verdict).toMatchObject({ kind: 'pass', gaps: [] });
});

test('after previous, a fault hits the first line of a restart, and both faults are proven', async () => {
  const event = { log: '.', on: machine(1) };
  const schedule = [
    at(1_000, kill({ downFor: 2_000 }), machine(1)),
    afterPrevious(kill({ downFor: 4_000 }), eventNode(), { event }),
  ];
  const { history, verdict } = await runInMemory({
    defect: 'none',
    schedule,
    expect: [nothingLost],
  });
  const startedAt = Number(history.events.of('healed')[0]?.orderedAt);
  const line = history.events
    .of('log')
    .find(({ t, machine }) => t >= startedAt && machine === 'toy-1');
  expect(history.events.of('injected')[1]?.sinceEvent?.what).toBe(line?.line);
  expect(verdict.kind).toBe('pass');
});

test('another target than the node of the event is hit at the same time', async () => {
  const { machines, afterFirstMs } = await second({ log: '^lost' }, machine(3));
  expect([machines, afterFirstMs]).toEqual([['toy-3'], 200]);
});

test('a role counts when a node takes it, and the resolution covers the time between polls', async () => {
  const { machines, afterFirstMs, since } = await second({ role: 'primary' });
  expect([machines, since?.what]).toEqual([['toy-2'], 'role primary']);
  expect(since?.resolutionMs).toBeGreaterThanOrEqual(50);
  expect(Math.abs(afterFirstMs - 1_030 - Number(since?.ms))).toBeLessThanOrEqual(
    Number(since?.resolutionMs),
  );
});

test.each<[AwaitedEvent, string]>([
  [{ renamed: '/data/state' }, '/data/state'],
  [{ renamed: 'st*' }, '/data/state'],
  [{ written: '/**/*.tmp' }, '/data/state.tmp'],
])('the event %j of a restarting node is a change of %s', async (event, path) => {
  const { verdict, machines, afterFirstMs, since } = await second(event);
  expect([verdict.kind, machines, afterFirstMs]).toEqual(['pass', ['toy-1'], 5_040]);
  expect(since?.what).toBe(path);
});

test.each<AwaitedEvent>([
  { written: 'state' },
  { renamed: '/*' },
  { renamed: 'tate' },
  { renamed: 's.ate' },
])('the rename to /data/state is not the event %j', async (event) => {
  expect(codesOf((await second({ ...event, withinMs: 7_000 })).verdict)).toBe('unknown no-event');
});

test('a run records renames only on request, and not those of the forming', async () => {
  const filesOf = async (recordsRenames: boolean) =>
    (await runInMemory({ recordsRenames })).history.events.of('file');
  expect(await filesOf(true)).toMatchObject([
    { machine: 'toy-1', change: 'renamed', path: '/data/state' },
  ]);
  expect(await filesOf(false)).toEqual([]);
});

test.each([
  ['a power cut', powerCycle({ offFor: 1_000 })],
  ['a partition', partition({ lasts: 1_000 })],
])('%s does not lose time on the probe that its proof needs', async (_, fault) => {
  const event = { log: 'voting' };
  const { verdict, since } = await second(event, eventNode(), {
    schedule: [first, at(500, fault, eventNode(), { event })],
  });
  expect([verdict.kind, since?.ms]).toEqual(['pass', 0]);
});

test('a probe from before another fault does not prove a partition', async () => {
  const event = { log: 'voting' };
  const { verdict } = await second(event, eventNode(), {
    schedule: [
      first,
      at(0, partition({ lasts: 1_000 }), eventNode(), { event }),
      at(1_300, partition({ lasts: 3_000 }), machine(2), { jitterMs: 0 }),
    ],
  });
  expect(verdict.inconclusiveReasons).toContainEqual(
    expect.stringMatching(/^fault 2 .*none arrived before either/),
  );
});

const withPhase: MemoryRunOptions['system'] = (toy) => ({
  ...toy,
  watch: (...given) => {
    const watcher = toy.watch(...given);
    const observe = async () => {
      const seen = await watcher.observe();
      return { ...seen, state: { code: seen.role === 'primary' ? '4' : '2', up: true } };
    };
    return { ...watcher, observe };
  },
});

test('a state counts when all its values begin to hold', async () => {
  const event = { state: { code: 4, up: true } };
  const { machines, since } = await second(event, eventNode(), { system: withPhase });
  expect([machines, since?.what]).toEqual([['toy-2'], 'state code 4, up true']);
});

test('an event that comes only on another machine gives unknown, and skips what follows', async () => {
  const event = { log: 'voting', on: machine(3), withinMs: 4_000 };
  const { verdict, history } = await runInMemory({
    dials: { logs },
    schedule: [
      first,
      at(0, kill({ downFor: 1_000 }), eventNode(), { event }),
      afterPrevious(kill({ downFor: 1_000 }), machine(1)),
    ],
  });
  expect(verdict.kind).toBe('unknown');
  expect(verdict.gaps.map(({ code }) => code)).toEqual(['no-event', 'not-injected']);
  expect(verdict.because).toBe(
    'fault 2 was skipped, because a log line that matches /voting/ on machine 3 did not come within 4.00 s',
  );
  expect(verdict.hint).toContain('withinMs');
  expect(history.events.of('injection')).toHaveLength(1);
});

test.each<[string, MemoryRunOptions]>([
  ['lost data', { dials: { replication: 'late' } }],
  ['a node that stays down', { dials: { restarts: 'exits' } }],
  ['downtime', { expect: [rto.any.atMost(300)] }],
])('%s fails a run whose event does not come', async (_, more) => {
  const { verdict } = await second({ log: 'never', withinMs: 2_000 }, eventNode(), more);
  expect([verdict.kind, verdict.gaps[0]?.code]).toEqual(['fail', 'no-event']);
});

test('a pattern that would backtrack for years does not block the run', async () => {
  const dials = { logs: { [`${'a'.repeat(200)}!`]: 100 } };
  const { verdict } = await second({ log: '^(a+)+$', withinMs: 2_000 }, eventNode(), { dials });
  expect(codesOf(verdict)).toBe('unknown no-event');
});

test.each<[AwaitedEvent | undefined, string]>([
  [{ log: 'a(' }, 'event.log: expected a regular expression (unterminated group)'],
  [{ log: String.raw`(a)\1` }, 'runs in linear time'],
  [{ state: {} }, 'event.state: expected a key and its value'],
  [{ renamed: '/data/' }, 'expected the path of a file'],
  [{ role: 'primary', on: machine(4) }, 'expected the number of a machine'],
  [{ role: 'primary', on: eventNode() }, 'found the node of the event'],
  [undefined, 'expected an `event` to wait for'],
])('the event %j is refused', async (event, message) => {
  const schedule = [at(0, kill({ downFor: 1_000 }), eventNode(), { event })];
  await expect(runInMemory({ schedule })).rejects.toThrow(message);
});

test.each([
  [{ log: 'voting' }, machine(2), 930, undefined],
  [{ state: { code: 2 } }, machine(3), 0, undefined],
  [
    { log: 'voting' },
    machine(3),
    3_000,
    'a log line that matches /voting/ did not come within 3.00 s',
  ],
  [{ state: { code: 9 } }, all(), 3_000, expect.stringContaining('state code 9 did not come')],
])('the step wait ends with %j on %j after %i ms', async (until, target, ms, failure) => {
  const { history } = await runInMemory({
    dials: { logs },
    system: withPhase,
    schedule: [first, at(500, wait({ until, withinMs: 3_000 }), target, { jitterMs: 0 })],
  });
  const [begun, ended] = [history.events.of('injected')[0], history.events.of('healed')[0]];
  expect(Math.round(Number(ended?.t) - Number(begun?.t))).toBe(ms);
  expect(ended?.results?.[0]?.failure).toEqual(failure);
});

import { expect, test } from 'vitest';
import { seconds } from '../../core/text/duration.ts';
import { partition } from '../../faults/network/partition.ts';
import { unplug } from '../../faults/network/unplug.ts';
import { powerCycle } from '../../faults/power/power-cycle.ts';
import { kill } from '../../faults/process/kill.ts';
import { restart } from '../../faults/process/restart.ts';
import { exec } from '../../faults/steps/exec.ts';
import { downtime, nothingLost, rto } from '../../judge/measures/assertions.ts';
import { measures } from '../../judge/measures/index.ts';
import { amountOf } from '../../judge/verdict/measure.ts';
import { reportOf } from '../../judge/verdict/report.ts';
import { afterPrevious, at } from '../../model/scenario/schedule.ts';
import { all, machine, named, role, rolling } from '../../model/scenario/target.ts';
import { consoleReport } from '../../report/run/document.ts';
import { type MemoryRunOptions, runInMemory } from './run-in-memory.ts';

const repeat = { times: 5, upFor: seconds(1) };
const killed = kill({ downFor: seconds(1) });
const blackouts = at(0, killed, all(), { repeat });
const run = (options: MemoryRunOptions) =>
  runInMemory({ schedule: [blackouts], expect: [nothingLost], ...options });

test('a link flaps on the machine that had the role at first, on time, and is proven each time', async () => {
  const flap = at(0, unplug({ lasts: seconds(1) }), role('primary'), { repeat });
  const { history, verdict } = await run({ schedule: [flap] });
  expect(verdict).toMatchObject({ kind: 'pass', inconclusiveReasons: [] });
  const { events } = history;
  expect(events.of('injection').map(({ step, machines }) => [step, ...machines])).toEqual(
    [0, 1, 2, 3, 4].map((step) => [step, 'toy-1']),
  );
  const times = events.of('injected').flatMap(({ t }, step) => [t, events.of('healed')[step]?.t]);
  const lengths = times.slice(1).map((t = 0, index) => Math.round(t - (times[index] ?? 0)));
  expect(lengths).toEqual(Array(9).fill(1_000));
});

test('the target stays the same after its role has moved', async () => {
  const { history } = await run({
    schedule: [at(0, kill({ downFor: seconds(2) }), role('primary'), { repeat })],
  });
  expect(history.events.of('injection').flatMap(({ machines }) => machines)).toEqual(
    Array(5).fill('toy-1'),
  );
});

test('a partition that the seed chooses cuts the same links each time', async () => {
  const bridge = partition({ lasts: seconds(1), shape: 'bridge' });
  const { history } = await run({ schedule: [at(0, bridge, all(), { repeat })] });
  const cuts = history.events
    .of('injected')
    .map(({ proofs }) => JSON.stringify(proofs.flatMap(({ cut }) => cut ?? [])));
  expect([cuts.length, new Set(cuts).size]).toEqual([5, 1]);
});

test('one limit covers the downtime of all repetitions, without the pauses', async () => {
  const { verdict } = await run({
    expect: [downtime.atMost(seconds(5.5)), downtime.atMost(seconds(4.5))],
  });
  expect(verdict.judgements).toMatchObject([
    { verdict: 'pass', finding: { value: expect.closeTo(5_000, -3) } },
    { verdict: 'fail', finding: { note: expect.stringContaining('the sum of 5 periods') } },
  ]);
});

test('the RTO of each repetition lasts until the service is stable, although a failover was possible', async () => {
  const { verdict } = await run({
    dials: { electionMs: 600_000 },
    schedule: [at(0, killed, named('toy-1'), { repeat })],
    expect: [rto.all.atMost(seconds(10))],
  });
  expect(verdict).toMatchObject({ kind: 'pass', inconclusiveReasons: [] });
  const longest = Math.max(...verdict.judgements.map(({ finding }) => amountOf(finding)));
  expect(longest).toBeCloseTo(9_000, -3);
});

test('with long pauses, a repetition must still fail over before it ends', async () => {
  const { verdict } = await run({
    dials: { electionMs: 600_000 },
    schedule: [at(0, killed, named('toy-1'), { repeat: { times: 2, upFor: seconds(10) } })],
    expect: [rto.all.atMost(seconds(10))],
  });
  expect(verdict).toMatchObject({ kind: 'unknown', because: expect.stringMatching(/no failover/) });
});

test('a repetition that is not proven is the last, and leaves the downtime open', async () => {
  const { history, verdict } = await run({
    dials: { faults: 'ignored' },
    schedule: [at(0, unplug({ lasts: seconds(1) }), machine(1), { repeat })],
    expect: [downtime.atMost(seconds(5))],
  });
  expect(history.events.of('injected')).toHaveLength(1);
  expect(verdict).toMatchObject({
    kind: 'unknown',
    judgements: [{ finding: { missing: 'only 0 of 5 repetitions were proven' } }],
  });
});

test('a cluster that stays down fails its limit on the downtime', async () => {
  const { verdict } = await run({
    dials: { restarts: 'exits' },
    expect: [downtime.atMost(seconds(70))],
  });
  expect(verdict.judgements[0]).toMatchObject({ verdict: 'fail', finding: { status: 'censored' } });
});

test('only the first repetition waits for the event, and the next entry follows the last', async () => {
  const { history, verdict } = await run({
    schedule: [
      at(seconds(1), kill({ downFor: seconds(2) }), role('primary')),
      at(0, killed, machine(3), { repeat, event: { role: 'primary' } }),
      afterPrevious(exec({ command: ['exit', '0'] }), machine(2)),
    ],
  });
  expect(verdict.kind).toBe('pass');
  expect(history.events.of('injected').map((one) => [one.index, 'sinceEvent' in one])).toEqual([
    [0, false],
    [1, true],
    ...Array(4).fill([1, false]),
    [2, false],
  ]);
});

test.each([5.5, 4.5])('a report names a repeated fault once (limit %d s)', async (limit) => {
  const { history } = await run({ expect: [downtime.atMost(seconds(limit))] });
  const text = consoleReport(reportOf(history, measures), { colour: 'no' });
  expect(text.replaceAll(/\s+/g, ' ')).toContain('for 1.00 s, 5 times with pauses of 1.00 s');
  expect(text).not.toMatch(/\b1\.[2-5]\b(?! s)/);
});

test.each([
  ['found the step exec', at(0, exec({ command: 'ls' }), all(), { repeat })],
  ['found restart without one', at(0, restart(), all(), { repeat })],
  ['found rolling', at(0, killed, rolling(all()), { repeat })],
  [
    'found `services: stopped`',
    at(0, powerCycle({ offFor: 1_000, services: 'stopped' }), all(), { repeat }),
  ],
])('a repetition without a meaning is refused: %s', async (message, entry) => {
  await expect(run({ schedule: [entry] })).rejects.toThrow(message);
});

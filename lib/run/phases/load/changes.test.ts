import { describe, expect, test } from 'vitest';
import type { Clock } from '../../../core/async/clock.ts';
import { kill } from '../../../faults/process/kill.ts';
import { load } from '../../../faults/steps/load.ts';
import type { Arm } from '../../../gate/diff/arms.ts';
import { gateConsole } from '../../../gate/report/document.ts';
import { gateRunOf } from '../../../gate/run/from-report.ts';
import { literalGate } from '../../../gate/testing/literal-gate.ts';
import { planOf, times } from '../../../gate/testing/literal-samples.ts';
import { judgeGate } from '../../../gate/verdict/judge.ts';
import {
  availability,
  deliveryDelay,
  latency,
  nothingLost,
  refusedConnections,
  rto,
  twoPrimaries,
} from '../../../judge/measures/assertions.ts';
import { measures } from '../../../judge/measures/index.ts';
import { rtoAll } from '../../../judge/measures/recovery/rto.ts';
import { UNREAD } from '../../../judge/measures/testing/literal-history.ts';
import { reportOf } from '../../../judge/verdict/report.ts';
import { at } from '../../../model/scenario/schedule.ts';
import type { DataModel, System } from '../../../model/scenario/system.ts';
import { all, role } from '../../../model/scenario/target.ts';
import { isReceive, type LoadChange, RECEIVE_BATCH } from '../../../model/scenario/workload.ts';
import { openFailoverClient, type Session } from '../../../protocols/failover-client.ts';
import { conditionsOf } from '../../../report/facts/conditions.ts';
import { runbookLines } from '../../../report/text/steps.ts';
import { parseScenario } from '../../../scenario/files/parse-parts.ts';
import { type MemoryRunOptions, runInMemory } from '../../../testing/simulated/run-in-memory.ts';
import { queue } from '../../../workloads/queue.ts';
import { set } from '../../../workloads/set.ts';
import { checkScenario } from '../../preflight/check-scenario.ts';

const change = (s: number, settings: Omit<LoadChange, 'workload'>, workload = 'set') =>
  at(s * 1_000, load({ workload, ...settings }), all(), { jitterMs: 0 });
const killAt = (s: number) =>
  at(s * 1_000, kill({ downFor: 4_000 }), role('primary'), { jitterMs: 0 });
const limit = rto.all.atMost(2_000);
const noDowntime = availability.atLeast(100);
const slowSet = (options = {}) =>
  set({ on: 'toy', readEvery: 0, ratePerSecond: 20, clients: 3, ...options });
const run = (options: MemoryRunOptions) =>
  runInMemory({
    workloads: [slowSet()],
    expect: [limit],
    ...(options.system && UNREAD),
    ...options,
  });

interface Server {
  /** How many of the first connections go silent after their login, as when a virtual IP moves. */
  readonly dead?: number;
  /** By the number of requests in the last second. */
  readonly responseMs?: (rate: number) => number;
  readonly messageMs?: number;
  readonly maxConnections?: number;
  readonly sockets?: number;
  readonly code?: string;
  readonly refusal?: string;
  /** By the time since the start. The chaos phase begins at about 3 s. */
  readonly fails?: (f: string, now: number) => boolean;
}

/** Real clients of a server that also has a queue. */
const served =
  ({
    responseMs = () => 2,
    maxConnections = 1_000,
    messageMs = 0,
    sockets = 1,
    code = 'NO',
    refusal = 'Too many connections',
    fails,
    dead = 0,
  }: Server = {}) =>
  (toy: System, clock: Clock): System => {
    let recent: number[] = [];
    const queued: number[] = [];
    const sessions = new Set<Session>();
    const execute: Session['execute'] = async ({ f, value }) => {
      recent = [...recent.filter((t) => t > clock.now() - 1_000), clock.now()];
      await clock.sleep(responseMs(recent.length));
      if (fails?.(f, clock.now())) return { type: 'fail', error: { code, message: 'no' } };
      if (f === 'send') queued.push(Number(value));
      if (f !== 'receive') return { type: 'ok', machine: 'toy-1' };
      const batch = queued.splice(0, RECEIVE_BATCH);
      await clock.sleep(batch.length * messageMs);
      return {
        type: 'ok',
        machine: 'toy-1',
        value: batch.map((one) => ({ value: one, redelivered: false })),
      };
    };
    let opened = 0;
    const connect = async (): Promise<Session> => {
      if (sessions.size * sockets >= maxConnections) throw new Error(refusal);
      opened += 1;
      const [isDoomed, since] = [opened <= dead, clock.now()];
      const session: Session = {
        broken: false,
        ping: async () => isDoomed && clock.now() > since && new Promise(() => undefined),
        sockets,
        execute,
        destroy: () => sessions.delete(session),
      };
      sessions.add(session);
      return session;
    };
    const model: DataModel = {
      prepare: async () => undefined,
      open: (machines, options) =>
        openFailoverClient({ ...options, machines, connect, backOffMs: 100 }),
    };
    const readAll = async () => {
      (await connect()).destroy();
      return [...queued];
    };
    // This server runs beside the toy's nodes.
    return {
      ...toy,
      parts: { nodes: [] },
      dataModels: { set: model, queue: { ...model, readAll } },
    };
  };

describe('a stopped workload', () => {
  test('is no downtime and no loss', async () => {
    const { verdict, history } = await run({
      schedule: [change(1, { action: 'stop' }), change(20, { action: 'start' })],
      expect: [limit, noDowntime, nothingLost],
    });
    expect(verdict.kind).toBe('pass');
    expect([...history.events.operations('set')].length).toBeLessThan(200);
    expect(conditionsOf(history)).toBe(
      'no old data; a cluster 4 s old; set at 0 to 20 operations/s from 3 clients; watched for 4 s afterwards',
    );
  });

  test.each([
    ['before a fault', 1, 'was not running'],
    ['during the outage', 2.5, 'at least'],
    ['before a failback could show', 6.5, 'stopped too early'],
  ])('passes no RTO if it stops %s', async (_, s, because) => {
    const { verdict } = await run({
      schedule: [killAt(2), change(s, { action: 'stop' }), change(20, { action: 'start' })],
    });
    expect(verdict).toMatchObject({ kind: 'unknown', because: expect.stringContaining(because) });
  });

  test('does not hide that its system no longer serves', async () => {
    const { verdict } = await run({
      system: served({ fails: (_, now) => now > 5_000 }),
      schedule: [change(1, { action: 'stop' })],
      expect: [twoPrimaries.never],
    });
    expect(verdict).toMatchObject({
      kind: 'fail',
      because: expect.stringContaining('toy/clients'),
    });
  });

  test('may be idle at first, while another one measures a fault', async () => {
    const { verdict, history } = await run({
      system: served(),
      workloads: [slowSet(), slowSet({ name: 'batch' })],
      schedule: [
        killAt(1),
        change(17, { action: 'stop' }, 'batch'),
        change(15, { action: 'start' }, 'batch'),
      ],
    });
    expect(verdict.kind).toBe('pass');
    expect([...history.events.operations('batch')].length).toBeCloseTo(40, -1);
  });
});

describe('a rate', () => {
  const burst = [change(1, { ratePerSecond: 300 }), change(9, { ratePerSecond: 20 })];

  test('sets the resolution of the faults after it', async () => {
    const { history } = await run({
      schedule: [killAt(1), change(15, { ratePerSecond: 2 }), killAt(20)],
    });
    const [first, , second] = rtoAll.of(history);
    expect(first).toMatchObject({ resolution: expect.closeTo(50, -1) });
    expect(second).toMatchObject({ resolution: expect.closeTo(500, -1) });
  });

  test.each([
    ['of a step', { schedule: burst }],
    ['that is fixed', { schedule: [killAt(1)], workloads: [slowSet({ ratePerSecond: 300 })] }],
    ['of an idle workload', { schedule: [change(1, { action: 'start', ratePerSecond: 300 })] }],
  ])('%s is unknown and no downtime with too few clients', async (_, options) => {
    const { verdict } = await run({
      system: served({ responseMs: () => 40 }),
      expect: [limit, noDowntime, latency.during.atMost(100)],
      ...options,
    });
    expect(verdict).toMatchObject({
      kind: 'unknown',
      hint: expect.stringMatching(/clients: 2\d`/),
    });
  });

  test('that consumers cannot follow makes no delivery late', async () => {
    const { verdict } = await run({
      system: served({ messageMs: 8 }),
      workloads: [queue({ on: 'toy', name: 'set', ratePerSecond: 20, clients: 3 })],
      schedule: burst,
      expect: [limit, deliveryDelay.atMost(1_000)],
    });
    expect(verdict).toMatchObject({ kind: 'unknown', hint: expect.stringContaining('clients') });
  });

  test.each<[string, Server, string]>([
    ['late responses', { responseMs: (rate) => (rate > 30 ? 400 : 2) }, 'unknown'],
    ['no errors', { fails: (_, now) => now > 7_000 && now < 11_000 }, 'fail'],
  ])('that takes all of Blackstart’s CPU explains %s', async (_, server, kind) => {
    const { history } = await run({
      system: served(server),
      schedule: burst,
      workloads: [slowSet({ clients: 24 })],
    });
    const lag = { intervalMs: 1, sent: 300, skipped: 700, responseMs: 400 };
    Object.assign(history.events.of('load').at(-1) ?? {}, { lag });
    for (const sample of history.events.of('harness')) sample.computedMs = 990;
    expect(reportOf(history, measures).verdict.kind).toBe(kind);
  });

  test('is not blamed if its workload starts during an outage', async () => {
    const schedule = [
      change(0, { connections: 50 }),
      change(2, { action: 'start', ratePerSecond: 200 }),
      change(4, { connections: 0 }),
    ];
    const { verdict } = await run({
      system: served({ maxConnections: 50 }),
      schedule,
      expect: [rto.all.atMost(5_000)],
    });
    expect(verdict.because).toContain('assertions hold');
  });

  test('that is lowered until it misses an outage passes no RTO', async () => {
    const { verdict } = await run({
      schedule: [change(1, { ratePerSecond: 0.1 }), killAt(3), change(25, { ratePerSecond: 20 })],
    });
    expect(verdict).toMatchObject({ kind: 'unknown', because: expect.stringContaining('too low') });
  });

  test('passes with the clients that the hint names', async () => {
    const system = served({ responseMs: () => 40 });
    const { verdict } = await run({
      system,
      schedule: burst,
      workloads: [slowSet({ clients: 24 })],
    });
    expect(verdict.kind).toBe('pass');
  });

  test.each<[string, Server, number]>([
    ['becomes slow', { responseMs: (rate) => (rate > 30 ? 400 : 2) }, 24],
    [
      'gives errors, even with too few clients',
      { responseMs: () => 40, fails: (_, now) => now > 7_000 && now < 11_000 },
      3,
    ],
  ])('fails a server that %s', async (_, server, clients) => {
    const { verdict } = await run({
      system: served(server),
      schedule: burst,
      workloads: [slowSet({ clients })],
    });
    expect(verdict).toMatchObject({ kind: 'fail', because: expect.stringContaining('rto.all') });
  });
});

describe('stopped consumers', () => {
  const workloads = [queue({ on: 'toy', ratePerSecond: 30 })];
  const pause = [
    change(2, { consumers: 'stop' }, 'queue'),
    change(20, { consumers: 'start' }, 'queue'),
  ];

  test('leave a backlog, which is neither late nor lost', async () => {
    const { verdict, history } = await run({
      system: served(),
      workloads,
      schedule: pause,
      expect: [limit, nothingLost, deliveryDelay.atMost(5_000)],
    });
    expect(verdict.kind).toBe('pass');
    const receives = [...history.events.operations('queue')].filter(isReceive);
    expect(receives.filter(({ due }) => due > 6_000 && due < 22_000)).toEqual([]);
  });

  test.each([
    ['a step', pause, undefined],
    [
      'an outage',
      [killAt(1)],
      (f: string, now: number) => f === 'receive' && now > 5_000 && now < 20_000,
    ],
  ])('are not down while they drain the backlog of %s', async (_, schedule, fails) => {
    const { verdict } = await run({
      system: served({ messageMs: 20, ...(fails && { fails }) }),
      workloads: [queue({ on: 'toy', ratePerSecond: 50, clients: 3 })],
      schedule,
      expect: [rto.all.atMost(17_000)],
    });
    expect(verdict.kind, verdict.because).toBe('pass');
  });

  test('that are too few do not fail the broker for a delay', async () => {
    const { verdict } = await run({
      system: served({ messageMs: 40 }),
      workloads: [queue({ on: 'toy', ratePerSecond: 50, clients: 3 })],
      schedule: [killAt(5)],
      expect: [deliveryDelay.atMost(1_000)],
    });
    expect(verdict).toMatchObject({
      kind: 'unknown',
      because: expect.stringContaining('did not keep up'),
    });
  });

  test('do not end their own outage', async () => {
    const system = served({ fails: (f, now) => f === 'receive' && now > 4_500 && now < 15_000 });
    const { verdict } = await run({ system, workloads, schedule: [killAt(1), ...pause] });
    expect(verdict.kind).toBe('unknown');
  });

  test('are not the first clients to recover', async () => {
    const system = served({ fails: (_, now) => now > 9_000 && now < 15_000 });
    const { verdict } = await run({
      system,
      workloads,
      schedule: [killAt(5), ...pause],
      expect: [rto.any.atMost(2_000)],
    });
    expect(verdict.kind).toBe('fail');
  });
});

describe('connections', () => {
  const system = served({ maxConnections: 50 });
  const schedule = [change(2, { connections: 200 })];

  test('that a server refuses are counted', async () => {
    const { verdict } = await run({ system, schedule, expect: [refusedConnections.atMost(0)] });
    expect(verdict).toMatchObject({ kind: 'fail', because: expect.stringContaining('is 153') });
  });

  test('that look open, and get no answer, count as refused', async () => {
    const { verdict } = await run({
      system: served({ dead: 83 }),
      schedule,
      expect: [refusedConnections.atMost(0)],
    });
    expect(verdict).toMatchObject({ kind: 'fail', because: expect.stringContaining('is 80') });
  });

  test('are counted as the server counts them', async () => {
    const { verdict } = await run({
      system: served({ maxConnections: 200, sockets: 2 }),
      schedule,
      expect: [refusedConnections.atMost(0)],
    });
    expect(verdict.because).toContain('is 6,');
  });

  test.for([
    ['ECONNREFUSED', 'fail'],
    ['EMFILE', 'unknown'],
  ] as const)('of a workload that get %s give the verdict %s', async ([code, kind]) => {
    const { verdict } = await run({
      system: served({ code, fails: (_, now) => now > 5_000 && now < 15_000 }),
      schedule: [change(1, { ratePerSecond: 40 })],
    });
    expect(verdict.kind).toBe(kind);
  });

  test('are named in a pass, and closed before the final reads', async () => {
    const { verdict, history } = await run({
      system,
      workloads: [queue({ on: 'toy', name: 'set' })],
      schedule,
      expect: [nothingLost],
      waivers: [],
    });
    expect(verdict.kind).toBe('pass');
    expect(runbookLines(history).join()).toContain(
      '44 of 200 connections were accepted (Too many connections)',
    );
  });

  test('lock new clients out until they are closed', async () => {
    const { history } = await run({
      system,
      schedule: [
        change(1, { action: 'stop' }),
        ...schedule,
        change(4, { action: 'start' }),
        change(14, { connections: 0 }),
      ],
    });
    expect(rtoAll.of(history)[0]).toMatchObject({ value: expect.closeTo(10_000, -3) });
  });

  test('that this host cannot open fail no server', async () => {
    const { verdict } = await run({
      system: served({ maxConnections: 50, refusal: 'connect EMFILE' }),
      schedule,
    });
    expect(verdict).toMatchObject({
      kind: 'unknown',
      because: expect.stringContaining('this host'),
    });
  });
});

test.each([
  [{ step: { load: { workload: 'db', action: 'stop' } } }, "workload (set), found 'db'"],
  [{ step: { load: { workload: 'set', consumers: 'stop' } } }, 'expected a queue'],
  [{ step: { load: { workload: 'set' } } }, 'expected a change'],
  [{ step: { load: { workload: 'set', connections: 1 } }, target: 'one' }, 'expected no target'],
  [{ step: 'start-service' }, 'expected a target'],
])('%j is refused before the start', (entry, message) => {
  const file = { name: 'a', title: 'a', topology: 'galera', workloads: ['set'], expect: [] };
  expect(() =>
    checkScenario(parseScenario({ ...file, schedule: [{ at: '1s', ...entry }] }).scenario),
  ).toThrow(message);
});

test.each<[string, Server, string]>([
  ['is as good', {}, 'pass'],
  ['allows fewer connections', { maxConnections: 20 }, 'fail'],
  ['collapses in the burst', { responseMs: (rate) => (rate > 30 ? 400 : 2) }, 'fail'],
  ['needs more clients', { responseMs: () => 60 }, 'unknown'],
])('the gate judges a candidate that %s', async (_, candidate, kind) => {
  const schedule = [
    change(1, { ratePerSecond: 100, connections: 50 }),
    change(8, { action: 'stop' }),
  ];
  const literalRuns = async (arm: Arm, server: Server) => {
    const { history } = await run({
      system: served(server),
      schedule,
      expect: [limit, refusedConnections.atMost(0)],
    });
    return times(6, reportOf(history, measures)).map((report, pair) =>
      gateRunOf(report, { scenario: 'toy', arm, pair, seed: pair }),
    );
  };
  const runs = [
    ...(await literalRuns('baseline', {})),
    ...(await literalRuns('candidate', candidate)),
  ];
  const judgement = judgeGate({ plan: planOf({ toy: 2 }), runs });
  expect(judgement.kind, judgement.because).toBe(kind);
  const text = gateConsole(literalGate({ judgement, runs }), { colour: 'no' });
  expect(text.includes('Give the workload set')).toBe(kind === 'unknown');
  expect(text.includes('conditions: no old data')).toBe(kind === 'pass');
});

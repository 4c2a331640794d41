import { describe, expect, test } from 'vitest';
import { silent } from '../../core/async/progress.ts';
import { HarnessError } from '../../core/errors/errors.ts';
import type { HistoryEvent } from '../../history/history.ts';
import { startTimeline } from '../../history/timeline.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import type { ServiceState } from '../../model/cluster/service.ts';
import type { DataModel, System } from '../../model/scenario/system.ts';
import { ReadSkipped } from '../../model/scenario/system.ts';
import { virtualClock } from '../../testing/simulated/virtual-clock.ts';
import { set } from '../../workloads/set.ts';
import type { RunContext } from './context.ts';
import { final } from './final.ts';
import type { FormedCluster } from './form.ts';
import type { Recovery } from './settle.ts';
import type { RunningLoad } from './steady.ts';
import { literalService, RUNNING } from './testing/literal-service.ts';

/** Changes to a healthy system `db` on the machines `a` and `b`, with one workload. */
interface Ending {
  readonly formed?: object;
  readonly context?: object;
  readonly ratePerSecond?: number;
  readonly recovery?: Partial<Recovery>;
  readonly system?: Partial<System>;
  /** The state of `a/db`. */
  readonly state?: Partial<ServiceState>;
  readonly workloads?: readonly (Partial<DataModel> & { readonly on?: string })[];
}

/** Runs the phase. `actions` has what it did to the cluster, and its reads, in order. */
async function ended({
  formed,
  context,
  recovery,
  system: changes,
  state = {},
  workloads = [{}],
  ratePerSecond = 4,
}: Ending) {
  const clock = virtualClock();
  const actions: string[] = [];
  const events: HistoryEvent[] = [];
  const does = (action: string) => async () => void actions.push(action);
  const machines = ['a', 'b'].map((name) => ({
    name,
    services: [
      literalService(
        () => ({
          ...(actions.includes(`kill ${name}`) && { running: false }),
          ...(name === 'a' && (formed || events.some(({ type }) => type === 'log')) && state),
        }),
        {
          machine: name,
          start: does(`start ${name}`),
          kill: does(`kill ${name}`),
        },
      ),
    ],
  }));
  const system = { name: 'db', stop: does('stop'), form: does('form'), ...changes };
  const loads = workloads.map(({ on = 'db', ...dataModel }, index) => ({
    workload: { ...set({ on }), name: `w${index}`, lanes: 1, ratePerSecond },
    machines: on === 'db' ? machines : machines.slice(1),
    dataModel: {
      readAll: async ({ name }: Machine) => [name],
      ...succeeds(() => !actions.includes('kill a')),
      ...dataModel,
    },
  }));
  const record = (event: HistoryEvent) => {
    events.push(event);
    if (event.type === 'final-read') actions.push(`read ${event.machine} ${event.pass}`);
  };
  const scenario = {
    schedule: [],
    topology: {
      systems: [system],
      machines: machines.map(({ name }) => ({
        name,
        services: [{ name: 'db', system: 'db', image: 'db' }],
      })),
    },
    workloads: loads.map(({ workload }) => workload),
  };
  const expectedServices = new Map(machines.map(({ services }) => [services[0], RUNNING]));
  const timeline = startTimeline(clock);
  const parts: unknown = [
    {
      scenario,
      clock,
      timeline,
      progress: silent,
      recorder: { record },
      platform: {},
      driver: {},
      timing: { recoverWithinMs: 0 },
      ...context,
    },
    {
      cluster: { machines },
      data: { isIn: () => false, check: silent, checkBeforeRebuild: silent },
      systems: [{ system, machines }],
      damaged: new Set(),
      expectedServices,
      stopRecordingLogs: silent,
      ...formed,
    },
    {
      generators: [{ stop: does('stop load') }],
      observers: [],
      loadController: { loads, end: silent, closeConnections: silent, nextId: () => 9 },
    },
    { isHealthy: true, down: [], unhealthy: [], ...recovery },
  ];
  const { watchedUntil: _, ...results } = await clock.run(() =>
    final(...(parts as [RunContext, FormedCluster, RunningLoad, Recovery])),
  );
  const reads = events.filter((one) => one.type === 'final-read');
  const notes = events.flatMap((one) => (one.type === 'log' ? one.line : []));
  return { results, actions, events, reads, notes };
}

/** A data model whose operations succeed if they end at the given times. */
const succeeds = (isOk: (now: number) => boolean, takesMs = 0): Pick<DataModel, 'open'> => ({
  open: (_, { clock }) => ({
    invoke: async () => {
      if (takesMs > 0) await clock.sleep(takesMs);
      return isOk(clock.now())
        ? { type: 'ok', machine: 'a' }
        : { type: 'fail', error: { code: 'REFUSED', message: '' } };
    },
    [Symbol.asyncDispose]: async () => undefined,
  }),
});

const fails =
  (code = 'OTHER') =>
  () =>
    Promise.reject(new HarnessError(code, 'it failed', { hint: '' }));
const users = { isUsersDeployment: true };
const READ = ['read a live', 'read b live'];
const unreadable = { readAll: undefined } as object;

test('every node is read after the load has stopped, and again after a restart', async () => {
  const { actions, results, reads } = await ended({ state: { running: false } });
  expect(actions).toEqual([
    'stop load',
    ...READ,
    'stop',
    'form',
    'read a restarted',
    'read b restarted',
  ]);
  expect(reads.flatMap(({ elements }) => elements)).toEqual([...'abab']);
  expect(results).toEqual({});
});

test('the services that stayed down are recorded', async () => {
  const down: Recovery['down'] = [
    { machine: 'a', service: 'db', state: 'exited', sinceMs: 0, lastLines: [] },
  ];
  expect((await ended({ recovery: { down } })).events[0]).toMatchObject({ phase: 'final', down });
});

test.each([users, { cluster: { borrowed: true } }])(
  'a cluster with %j is not restarted',
  async (formed) => {
    const { actions, results } = await ended({ formed });
    expect([actions, results]).toEqual([['stop load', ...READ], {}]);
  },
);

test('a cluster without readable data is left as it is', async () => {
  const { actions, results } = await ended({ workloads: [unreadable] });
  expect([actions, results]).toEqual([['stop load'], {}]);
});

test('each workload is read on the nodes that hold its data', async () => {
  const { reads } = await ended({
    formed: users,
    workloads: [unreadable, { on: 'other' }, { keeps: (name) => name === 'a' }],
  });
  expect(reads.map(({ workload, machine }) => `${workload} ${machine}`)).toEqual(['w2 a', 'w1 b']);
});

test('a read names the shard of its node, and a node without one is not read', async () => {
  const { reads } = await ended({
    formed: users,
    workloads: [{ shardOf: (name) => (name === 'a' ? 'x' : null) }],
  });
  expect(reads.map(({ shard, elements }) => [shard, elements])).toEqual([
    ['x', ['a']],
    [null, undefined],
  ]);
});

test('a read that is skipped is recorded with its reason, and is no error', async () => {
  const readAll = () => Promise.reject(new ReadSkipped('it is delayed'));
  const [read] = (await ended({ workloads: [{ readAll }] })).reads;
  expect([read?.skipped, read?.error]).toEqual(['it is delayed', undefined]);
});

test('a read that fails is recorded as an error, and not as empty', async () => {
  const [read] = (await ended({ workloads: [{ readAll: fails() }] })).reads;
  expect([read?.error, read?.elements]).toEqual([
    { code: 'UNREADABLE', message: 'it failed' },
    undefined,
  ]);
});

describe('a repair', () => {
  const recovery = { isHealthy: false };

  test('is made only if the cluster did not recover, and is noted even if it fails', async () => {
    const system = { repair: async () => ['bootstrapped a'] };
    expect((await ended({ system })).notes).toEqual([]);
    expect((await ended({ recovery })).notes).toEqual([]);
    expect((await ended({ recovery, system })).notes).toEqual([
      expect.stringContaining('bootstrapped a'),
    ]);
    expect((await ended({ recovery, system: { repair: fails() } })).notes).toEqual([
      'db could not be repaired: it failed',
    ]);
  });

  test('does not hide what a node held before it was rebuilt', async () => {
    const repair: System['repair'] = async (machines, { beforeRebuild }) => {
      for (const machine of machines.slice(0, 1)) await beforeRebuild?.(machine, 'from b');
      return [];
    };
    const { reads, notes } = await ended({
      recovery,
      system: { repair },
      workloads: [{ readAsItIs: async () => ['old'] }, {}],
    });
    expect(reads.flatMap(({ beforeRebuild = [] }) => beforeRebuild)).toMatchObject([
      { elements: ['old'] },
      { error: { code: 'UNREADABLE' } },
    ]);
    expect(reads[0]).toHaveProperty('beforeRebuild');
    expect(notes).toEqual([expect.stringContaining('a from b')]);
  });
});

describe('if the final restart fails', () => {
  const starting = { startedAt: 0, facts: { container: 'starting' } };

  test.each([
    ['has exited is down', { startedAt: 0, running: false }, 'SERVICE_ENDED', ['exited']],
    ['is overdue is down', starting, 'TIMEOUT', ['silent']],
    ['may still be starting is not down', starting, 'SERVICE_ENDED', undefined],
    [
      'was never started again is not down',
      { startedAt: -1, running: false },
      'TIMEOUT',
      undefined,
    ],
  ])('a node that %s', async (_, state, code, down) => {
    const { results, notes } = await ended({ state, system: { stop: fails(), form: fails(code) } });
    expect(results.down?.map((one) => one.state)).toEqual(down);
    expect(notes).toHaveLength(2);
  });

  test('the nodes of other systems are not blamed', async () => {
    const { results } = await ended({
      state: starting,
      system: { name: 'other', form: fails('TIMEOUT') },
    });
    expect(results).toEqual({});
  });
});

test.each<[Partial<ServiceState>, string[]]>([
  [{}, ['start a', 'form']],
  [{ finished: true }, []],
  [{ facts: { container: 'restarting' } }, []],
])('a user’s stopped service with %j gets %j before it is read', async (state, expected) => {
  const { actions, notes } = await ended({ formed: users, state: { running: false, ...state } });
  expect(actions).toEqual(['stop load', ...expected, ...READ]);
  expect(notes.join().includes('started a/db')).toBe(expected.length > 0);
});

describe('the load of a user’s system', () => {
  const deployment = { formed: users, system: { parts: { nodes: ['a/db'], proxies: ['b/db'] } } };

  test('is tried without its nodes after the reads, while its proxies still run', async () => {
    const { actions, results } = await ended(deployment);
    expect(actions).toEqual(['stop load', ...READ, 'kill a']);
    expect(results.nodesOff).toEqual([{ workload: 'w0', sent: 5, succeeded: 0 }]);
  });

  test('shows nothing if a node still runs after the kill', async () => {
    const { results } = await ended({ ...deployment, state: { running: true } });
    expect(results.nodesOff).toBeUndefined();
  });

  test('has every success counted, for each of its workloads that is served within 5 s', async () => {
    const from = (ms: number) => succeeds((now) => now >= ms);
    const { results } = await ended({
      ...deployment,
      workloads: [{}, from(4_000), from(5_500), { ...from(0), on: 'other' }],
    });
    expect(results.nodesOff).toEqual([
      { workload: 'w0', sent: 5, succeeded: 0 },
      { workload: 'w1', sent: 5, succeeded: 5 },
    ]);
  });

  test('has the successes counted that arrive only after the check', async () => {
    const { results } = await ended({ ...deployment, workloads: [succeeds(() => true, 2_100)] });
    expect(results.nodesOff).toEqual([{ workload: 'w0', sent: 6, succeeded: 6 }]);
  });

  test('shows nothing if it sends no operation while the nodes are off', async () => {
    expect((await ended({ ...deployment, ratePerSecond: 0.1 })).results).toEqual({});
  });

  test.each<Ending>([
    { recovery: { isHealthy: false } },
    { context: { driver: { isInteractive: true } } },
    { formed: { ...users, cluster: { isKept: true } } },
  ])('keeps its nodes with %j', async (changes) => {
    const { actions, results } = await ended({ ...deployment, ...changes });
    expect([actions, results]).toEqual([['stop load', ...READ], {}]);
  });
});

test('a busy host gives a restart more time, unless no service came back', async () => {
  const node: Recovery['down'][number] = {
    machine: 'a',
    service: 'db',
    state: 'exited',
    sinceMs: 0,
    lastLines: [],
  };
  const seen: unknown[] = [];
  const form: System['form'] = async (_, { isHostBusy }) => void seen.push(isHostBusy?.());
  for (const down of [[node], [node, { ...node, machine: 'b' }]])
    await ended({
      system: { form },
      recovery: { down },
      context: { platform: { isBusy: () => true } },
    });
  expect(seen).toEqual([true, undefined]);
});

test.for([
  ['a built-in cluster yields', false, [true]],
  ['a user’s deployment does not yield', true, []],
] as const)('%s its CPUs to another run', async ([, isUsersDeployment, expected]) => {
  const calls: boolean[] = [];
  const machines = [{ services: [], giveWay: async (yes: boolean) => void calls.push(yes) }];
  const cluster = { hasNeighbours: async () => true, machines };
  await ended({ formed: { isUsersDeployment, cluster } });
  expect(calls).toEqual(expected);
});

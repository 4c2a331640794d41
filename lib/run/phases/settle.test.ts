import { describe, expect, test } from 'vitest';
import { silent } from '../../core/async/progress.ts';
import { startTimeline } from '../../history/timeline.ts';
import type { Service, ServiceState, Supervisor } from '../../model/cluster/service.ts';
import { virtualClock } from '../../testing/simulated/virtual-clock.ts';
import type { RunContext } from './context.ts';
import type { FormedCluster } from './form.ts';
import { crashLoopsAmong, settle } from './settle.ts';
import type { RunningLoad } from './steady.ts';
import { literalService, RUNNING } from './testing/literal-service.ts';

/** A cluster as functions of the time since the start of the phase. It has 10 s to be healthy for 2 s. */
interface Cluster {
  readonly isServing?: (now: number) => boolean;
  readonly services?: readonly ((now: number) => Partial<ServiceState>)[];
  readonly isUsersDeployment?: boolean;
  readonly lastChangeAt?: number;
  readonly waitedMs?: number;
}

async function settled({
  isServing = () => true,
  services = [],
  isUsersDeployment = false,
  lastChangeAt = -9_000,
  waitedMs = 0,
}: Cluster) {
  const clock = virtualClock();
  const timing = { stabilityMs: 1_000, recoverWithinMs: 10_000 };
  const context: unknown = {
    clock,
    timing,
    scenario: { workloads: [], topology: {} },
    timeline: startTimeline(clock),
    progress: silent,
    recorder: { record: () => undefined },
  };
  const expectedServices = new Map(
    services.map((state, index) => [
      literalService(() => state(clock.now()), { name: `s${index}`, supervisor: {} as Supervisor }),
      RUNNING,
    ]),
  );
  const formed: unknown = {
    damaged: new Set(),
    expectedServices,
    isUsersDeployment,
    firstServices: [],
    cluster: { machines: [] },
  };
  const generator = { goodForMs: () => (isServing(clock.now()) ? 2_000 : 0), lastErrors: () => [] };
  const load: unknown = {
    clock,
    observers: [],
    generators: [generator],
    health: { steady: true },
    baseline: { required: [], failing: [] },
    virtualIps: { untilDecided: async () => undefined },
  };
  const { unhealthy: _, ...recovery } = await clock.run(() =>
    settle(context as RunContext, formed as FormedCluster, load as RunningLoad, {
      lastChangeAt,
      waitedMs,
    }),
  );
  return { ...recovery, tookMs: clock.now() };
}

test('a cluster that has recovered is not waited for', async () => {
  expect(await settled({})).toEqual({ isHealthy: true, down: [], tookMs: 0 });
});

test('an unhealthy cluster gets the rest of its time, once', async () => {
  const services = [() => ({ running: false })];
  expect(
    await settled({ isServing: () => false, services, waitedMs: 9_000, lastChangeAt: 0 }),
  ).toMatchObject({ isHealthy: false, tookMs: 1_000 });
});

test('an outage that begins shortly after the last fault is recorded', async () => {
  expect(await settled({ lastChangeAt: -500, isServing: (now) => now < 1_400 })).toMatchObject({
    isHealthy: false,
    tookMs: 11_500,
  });
});

test('the outage of a service that has only just exited is recorded to its end', async () => {
  const services = [(now: number) => ({ running: now >= 5_000 })];
  expect(await settled({ services, isServing: (now) => now < 500 || now >= 5_000 })).toEqual({
    isHealthy: true,
    down: [],
    tookMs: 5_000,
  });
});

test('a unit that no client needs gets the time of the recovery to start', async () => {
  const services = [(now: number) => (now < 9_000 ? { facts: { container: 'starting' } } : {})];
  expect((await settled({ services })).down).toEqual([]);
});

test('a unit that takes longer to start is waited for, and then its clients', async () => {
  const services = [(now: number) => (now < 25_000 ? { facts: { container: 'starting' } } : {})];
  expect(await settled({ services, isServing: (now) => now >= 27_000 })).toEqual({
    isHealthy: true,
    down: [],
    tookMs: 27_000,
  });
});

test('a unit whose start has failed twice gets no more time', async () => {
  const lastExit = { number: 2, code: 1, at: 0, afterMs: 100 };
  const services = [() => ({ lastExit, facts: { container: 'starting' } })];
  expect((await settled({ services, isServing: () => false })).tookMs).toBe(10_000);
});

describe('in a user’s deployment', () => {
  const isUsersDeployment = true;
  const lastExit = { number: 1, code: 1, at: 0, afterMs: 2_000 };
  const looping = (now: number) => ({
    lastExit: { ...lastExit, number: 1 + Math.floor(now / 2_000), at: now - (now % 2_000) },
  });

  test('a service in a crash loop is down, although it runs at every check', async () => {
    expect((await settled({ isUsersDeployment, services: [looping] })).down).toMatchObject([
      { crashLoop: true },
    ]);
  });

  test('a service that is slow to start does not hide the crash loop of another', async () => {
    const slow = () => ({ facts: { container: 'starting' } });
    expect((await settled({ isUsersDeployment, services: [slow, looping] })).down).toMatchObject([
      { state: 'silent' },
      { crashLoop: true },
    ]);
  });

  test('a service that was starting, and exits during that watch, is reported with its exit', async () => {
    const late = (now: number) =>
      now < 34_000 ? { facts: { container: 'starting' } } : { running: false, exitCode: 1 };
    const watched = () => ({ lastExit: { ...lastExit, afterMs: 24_000 } });
    const { down } = await settled({ isUsersDeployment, services: [late, watched] });
    expect(down).toMatchObject([{ service: 's0', state: 'exited', exitCode: 1 }]);
  });

  test('the watch for crash loops gives a slow service no more time', async () => {
    const late = (now: number) => (now < 34_000 ? { facts: { container: 'starting' } } : {});
    const watched = () => ({ lastExit: { ...lastExit, afterMs: 24_000 } });
    const { down, tookMs } = await settled({ isUsersDeployment, services: [late, watched] });
    expect(tookMs).toBeGreaterThan(34_000);
    expect(down).toMatchObject([{ service: 's0', state: 'silent' }]);
  });

  test('a service that exits for good while it is watched is down', async () => {
    const isServing = (now: number) => now < 1_000;
    const services = [(now: number) => ({ lastExit, running: isServing(now) })];
    expect(await settled({ isUsersDeployment, services, isServing })).toMatchObject({
      isHealthy: false,
      down: [{ state: 'exited' }],
    });
  });

  test('a service that stays up after one exit has recovered', async () => {
    expect(await settled({ isUsersDeployment, services: [() => ({ lastExit })] })).toMatchObject({
      isHealthy: true,
      down: [],
    });
  });
});

test('a user’s deployment gets no second wait for its recovery', async () => {
  expect(
    await settled({ isUsersDeployment: true, isServing: (now) => now > 11_000 }),
  ).toMatchObject({ isHealthy: false, tookMs: 10_000 });
});

/** Watches a service from its first exit on. It started at 0, and exits at these seconds. */
function loopsOf(exits: readonly number[], code = 1, changes: Partial<Service> = {}) {
  const clock = virtualClock();
  const all = exits.map((s, index) => ({
    number: index + 1,
    code,
    at: s * 1_000,
    afterMs: (s - (exits[index - 1] ?? 0)) * 1_000,
  }));
  const service = literalService(
    () => ({ lastExit: all.findLast(({ at }) => at <= clock.now()) }),
    changes,
  );
  const options = { clock, timeline: startTimeline(clock), progress: silent };
  return clock.run(async () => {
    await clock.sleep(all[0]?.at ?? 0);
    return crashLoopsAmong([service], options);
  });
}

test('a service that exits twice more is in a crash loop, even if each life is longer by half', async () => {
  const lastLines = async () => [...'123456', ' '];
  expect(await loopsOf([4, 10.1, 19], 1, { lastLines })).toEqual([
    {
      machine: 'a',
      service: 'db',
      state: 'exited',
      exitCode: 1,
      crashLoop: true,
      sinceMs: 4_000,
      lastLines: [...'23456'],
    },
  ]);
});

test.each([
  ['never exits', []],
  ['exits only once more', [4, 8]],
  ['outlives its previous process by more than half', [4, 11, 12]],
  ['lives for more than two minutes', [200, 321, 322]],
])('a service that %s is in no crash loop', async (_, exits) => {
  expect(await loopsOf(exits)).toEqual([]);
});

test('only a service without a port that exits with 0 is a repeated job', async () => {
  expect(await loopsOf([1, 2, 3], 0, { port: undefined })).toEqual([]);
  expect(await loopsOf([1, 2, 3], 1, { port: undefined })).toHaveLength(1);
  expect(await loopsOf([1, 2, 3], 0)).toHaveLength(1);
});

import { expect, test } from 'vitest';
import { seconds } from '../../core/text/duration.ts';
import { diskError } from '../../faults/disk/error.ts';
import { fileDamage } from '../../faults/disk/file-damage.ts';
import { diskFull } from '../../faults/disk/full.ts';
import { diskReadOnly } from '../../faults/disk/read-only.ts';
import { diskSlow } from '../../faults/disk/slow.ts';
import { diskStall } from '../../faults/disk/stall.ts';
import { diskWipe } from '../../faults/disk/wipe.ts';
import { faults } from '../../faults/index.ts';
import { degrade } from '../../faults/network/degrade.ts';
import { dns } from '../../faults/network/dns.ts';
import { linkDown } from '../../faults/network/link-down.ts';
import { partition } from '../../faults/network/partition.ts';
import { reset } from '../../faults/network/reset.ts';
import { resetPeers } from '../../faults/network/reset-peers.ts';
import { unplug } from '../../faults/network/unplug.ts';
import { none } from '../../faults/none.ts';
import { powerCycle } from '../../faults/power/power-cycle.ts';
import { reboot } from '../../faults/power/reboot.ts';
import { replace } from '../../faults/power/replace.ts';
import { crash } from '../../faults/process/crash.ts';
import { kill } from '../../faults/process/kill.ts';
import { pause } from '../../faults/process/pause.ts';
import { restart } from '../../faults/process/restart.ts';
import { stop } from '../../faults/process/stop.ts';
import { clockSkew } from '../../faults/resources/clock-skew.ts';
import { cpuStarve } from '../../faults/resources/cpu-starve.ts';
import { memorySqueeze } from '../../faults/resources/memory-squeeze.ts';
import { noDuplicates, noFlicker, noStaleReads } from '../../judge/measures/assertions.ts';
import { codesOf } from '../../judge/verdict/testing/codes.ts';
import type { FaultSpec } from '../../model/scenario/fault.ts';
import type { Journal } from '../../model/scenario/journal.ts';
import { afterRecovery, at, type Injection } from '../../model/scenario/schedule.ts';
import {
  all,
  machine,
  minority,
  one,
  role,
  rolling,
  service,
  staggered,
  type Target,
} from '../../model/scenario/target.ts';
import { runInMemory } from './run-in-memory.ts';
import type { ToySettings } from './toy-cluster.ts';

const failedMeasures = ({ judgements }: Awaited<ReturnType<typeof runInMemory>>['verdict']) =>
  judgements.filter(({ verdict }) => verdict === 'fail').map(({ measure }) => measure.name);

test('a healthy cluster that loses its primary passes', async () => {
  const { verdict } = await runInMemory();
  expect(verdict).toMatchObject({ kind: 'pass', inconclusiveReasons: [] });
});

test.each([
  ['forward', [3, 5, 7]],
  ['reverse', [7, 5, 3]],
] as const)('machines that lost power come back one by one, %s', async (backIn, backAfter) => {
  const injection = powerCycle({ offFor: seconds(3), backEveryMs: seconds(2), backIn });
  const { history } = await runInMemory({ schedule: [at(seconds(1), injection, all())] });
  const cutAt = history.events.of('injected')[0]?.t ?? Number.NaN;
  const back = ['toy-1', 'toy-2', 'toy-3'].map((name) => {
    const seen = history.events
      .of('observation')
      .find(({ machine, reachable, t }) => machine === name && reachable && t > cutAt + 100);
    return Math.floor(((seen?.t ?? Number.NaN) - cutAt) / 1_000);
  });
  expect(back).toEqual(backAfter);
});

test('machines are polled at the interval of the scenario, and no measure reports a finer precision', async () => {
  const { verdict, history } = await runInMemory({ timing: { observeEveryMs: 400 } });
  const polls = history.events
    .recorded('observation')
    .filter(({ event }) => event.machine === 'toy-1')
    .map(({ event }) => event.t);
  const pauses = polls.slice(1).map((t, index) => t - (polls.at(index) ?? 0));
  expect(Math.min(...pauses)).toBeGreaterThanOrEqual(400);
  const redundancy = verdict.judgements.find(({ measure }) => measure.name === 'rto.redundancy');
  expect(redundancy?.finding).toMatchObject({ status: 'known', resolution: expect.any(Number) });
  expect(
    Number(redundancy?.finding?.status === 'known' && redundancy.finding.resolution),
  ).toBeGreaterThan(400);
});

test('a healthy cluster is read while it is written, and no read is stale or loses elements', async () => {
  const { verdict, history } = await runInMemory({
    expect: [noStaleReads, noFlicker, noDuplicates],
  });
  expect(
    [...history.events.operations('set')].filter(({ f }) => f === 'read').length,
  ).toBeGreaterThan(2);
  expect(verdict).toMatchObject({ kind: 'pass', inconclusiveReasons: [] });
});

test.each<[ToySettings['reads'], string[]]>([
  ['lagging', ['stale-reads']],
  ['flickering', ['stale-reads', 'flicker']],
])('%s reads are caught', async (reads, caught) => {
  const { verdict } = await runInMemory({
    dials: { reads },
    expect: [noStaleReads, noFlicker, noDuplicates],
  });
  expect(failedMeasures(verdict)).toEqual(caught);
});

test('a fault on a service that is not running has no effect, and is not proven', async () => {
  const { verdict } = await runInMemory({
    schedule: [
      at(seconds(1), kill({ downFor: seconds(5) }), machine(2), { jitterMs: 0 }),
      at(seconds(3), pause({ lasts: seconds(1) }), machine(2), { jitterMs: 0 }),
    ],
  });
  expect(codesOf(verdict)).toBe('unknown not-injected');
  expect(verdict.because).toContain('toy-2/toyd was running when the fault was due');
});

test.each([
  ['power-cycle', powerCycle({ offFor: seconds(3) }), 'unknown'],
  ['disk-full', diskFull({ lasts: seconds(3) }), 'unknown'],
  ['kill', kill({ downFor: seconds(3) }), 'pass'],
])(
  '%s of a machine without data on its disk does not prove that the data survives (%#)',
  async (_, fault, kind) => {
    const { verdict } = await runInMemory({
      dials: { data: 'elsewhere' },
      schedule: [at(seconds(1), fault, role('primary'))],
    });
    expect(verdict.kind).toBe(kind);
    if (kind === 'unknown')
      expect(verdict.inconclusiveReasons.join()).toMatch('toyd keeps its data there');
  },
);

test('a fault scheduled after recovery is injected once the previous one has no effect, and later downtime counts for it', async () => {
  const { verdict, history } = await runInMemory({
    schedule: [
      at(seconds(1), kill({ downFor: seconds(5) }), role('primary')),
      afterRecovery(kill({ downFor: seconds(5) }), role('primary')),
    ],
  });
  expect(verdict).toMatchObject({ kind: 'pass', inconclusiveReasons: [] });
  const [healed] = history.events.of('healed');
  const second = history.events.of('injected')[1];
  const full = history.events
    .of('redundancy')
    .find(({ t, full }) => full && t > (healed?.t ?? Infinity))?.t;
  const waited = (second?.t ?? Number.NaN) - (full ?? Number.NaN);
  // The stability window, a margin of a second, a jitter of half a second, and the toy's own
  // timing.
  expect(waited).toBeGreaterThanOrEqual(seconds(4));
  expect(waited).toBeLessThan(seconds(5.5));
});

test('faults after a recovery that never happens are not injected, and each is reported as inconclusive once', async () => {
  const { verdict, history } = await runInMemory({
    schedule: [
      at(seconds(1), kill({ downFor: seconds(5) }), role('primary')),
      afterRecovery(kill({ downFor: seconds(1) }), machine(2), { withinMs: seconds(10) }),
      afterRecovery(kill({ downFor: seconds(1) }), machine(3), { withinMs: seconds(10) }),
    ],
    dials: { recovery: 'never' },
  });
  expect(history.events.of('injection')).toHaveLength(1);
  expect(verdict.kind).not.toBe('pass');
  expect(verdict.gaps).toMatchObject(
    [1, 2].map((faultIndex) => ({ code: 'not-injected', scope: { faultIndex } })),
  );
});

test('a cluster that never becomes steady is given up without a restart or a final read', async () => {
  const { verdict, history } = await runInMemory({ dials: { start: 'stumbles' } });
  const steadyAt = history.events.of('phase').find(({ phase }) => phase === 'steady')?.t ?? 0;
  expect(history.events.endMs - steadyAt).toBeLessThan(seconds(32));
  expect(history.events.of('phase').map(({ phase }) => phase)).toEqual(['form', 'steady']);
  expect(history.events.of('final-read')).toEqual([]);
  expect(verdict.kind).toBe('unknown');
  expect(verdict.gaps).toMatchObject([
    { code: 'unsteady', because: expect.stringContaining('3.00 s within 30.1 s') },
  ]);
  const unread = verdict.judgements.find(({ measure }) => measure.name === 'lost-writes');
  expect(unread?.because).toContain(
    'no final reads were made, because the cluster never became steady',
  );
});

test('a cluster that keeps improving gets more time, and then a verdict', async () => {
  const { verdict, history } = await runInMemory({ dials: { start: 'warms-up' } });
  const at = (name: string) => history.events.of('phase').find(({ phase }) => phase === name)?.t;
  expect((at('chaos') ?? 0) - (at('steady') ?? 0)).toBeGreaterThan(seconds(30));
  expect(verdict).toMatchObject({ kind: 'pass', inconclusiveReasons: [] });
});

test('the control, fault none, causes no downtime', async () => {
  const { verdict } = await runInMemory({
    schedule: [at(seconds(1), none({ lasts: seconds(5) }), role('primary'))],
  });
  expect(verdict.kind).toBe('pass');
  const rtos = verdict.judgements.filter(({ measure }) => measure.kind === 'timing');
  expect(rtos.map(({ finding }) => finding)).toMatchObject([
    { status: 'known', value: 0 },
    { status: 'known', value: 0 },
    { status: 'known', value: 0 },
  ]);
});

test.each([500, 1_500])('an election of %i ms is measured as that', async (electionMs) => {
  const { verdict } = await runInMemory({ dials: { electionMs } });
  const found = verdict.judgements.find(({ measure }) => measure.name === 'rto.all')?.finding;
  expect(found).toMatchObject({ status: 'known' });
  if (found?.status !== 'known') return;
  expect(Math.abs(found.value - electionMs)).toBeLessThanOrEqual(found.resolution + 5);
});

test('an election slower than the limit fails the service RTO assertions', async () => {
  const { verdict } = await runInMemory({ dials: { electionMs: 4_000 } });
  expect(verdict.kind).toBe('fail');
  expect(failedMeasures(verdict)).toEqual(['rto.any', 'rto.all']);
});

test('acknowledging before replicating loses writes', async () => {
  const { verdict } = await runInMemory({ dials: { replication: 'late' } });
  expect(verdict.kind).toBe('fail');
  expect(failedMeasures(verdict)).toEqual(['lost-writes']);
});

test('a cluster that never comes back has a censored recovery time, not 0', async () => {
  const { verdict } = await runInMemory({ dials: { recovery: 'never' } });
  expect(verdict.kind).toBe('fail');
  expect(failedMeasures(verdict)).toEqual(['rto.any', 'rto.all', 'rto.redundancy']);
  expect(verdict.judgements[0]?.finding.status).toBe('censored');
});

test('split brain (two primaries) is detected', async () => {
  const { verdict } = await runInMemory({ dials: { primaries: 'two' } });
  expect(verdict.kind).toBe('fail');
  expect(failedMeasures(verdict)).toEqual(['two-primaries']);
});

test('a replica that skips writes diverges, and has lost them', async () => {
  const { verdict } = await runInMemory({ dials: { replicas: 'skips' } });
  expect(verdict.kind).toBe('fail');
  expect(failedMeasures(verdict)).toEqual(['lost-writes', 'divergence']);
});

test('a failed write that was applied anyway is a phantom', async () => {
  const { verdict } = await runInMemory({ dials: { failedWrites: 'applies' } });
  expect(verdict.kind).toBe('fail');
  expect(failedMeasures(verdict)).toEqual(['phantoms']);
});

const ms = { lasts: seconds(12) };

/** Every kind of fault, with settings large enough to measure. */
const everyFault: readonly (readonly [string, FaultSpec, Target])[] = [
  ['kill', kill({ downFor: seconds(5) }), role('primary')],
  ['stop', stop({ downFor: seconds(5) }), role('primary')],
  ['restart', restart(), role('primary')],
  ['pause', pause(ms), one()],
  ['power-cycle', powerCycle({ offFor: seconds(5) }), role('primary')],
  [
    'power-cycle, back one by one',
    powerCycle({ offFor: seconds(3), backEveryMs: seconds(2), backIn: 'reverse' }),
    all(),
  ],
  ['reboot', reboot({ offFor: seconds(5) }), role('replica')],
  ['partition', partition(ms), minority()],
  ['partition one way in', partition({ ...ms, direction: 'in' }), minority()],
  ['partition one way out', partition({ ...ms, direction: 'out' }), minority()],
  ['partition with clients', partition({ ...ms, clients: 'with-targets' }), minority()],
  ['partition in halves', partition({ ...ms, shape: 'halves' }), all()],
  ['partition as a bridge', partition({ ...ms, shape: 'bridge' }), all()],
  ['partition as a ring', partition({ ...ms, shape: 'ring' }), all()],
  ['partition of every node from every other', partition({ ...ms, shape: 'apart' }), all()],
  ['partition by hand', partition({ ...ms, shape: 'custom', cuts: 'toy-1 > toy-2' }), all()],
  ['unplug', unplug(ms), one()],
  ['degrade: delay and jitter', degrade({ ...ms, delayMs: 50, jitterMs: 20 }), one()],
  ['degrade: loss', degrade({ ...ms, loss: 0.05, delayMs: 10 }), all()],
  ['degrade: duplicates', degrade({ ...ms, duplicate: 0.1 }), one()],
  ['degrade: reordering', degrade({ ...ms, delayMs: 20, reorder: 0.25 }), one()],
  [
    'degrade: corruption',
    degrade({ ...ms, corrupt: 0.05, toward: ['toy-2', 'toy-3'] }),
    machine(1),
  ],
  ['degrade: rate', degrade({ ...ms, kbitPerSecond: 2_000 }), one()],
  ['reset', reset(ms), one()],
  ['reset-peers', resetPeers({ lasts: 10 }), one()],
  ['link-down', linkDown(ms), one()],
  ['dns: nxdomain', dns({ ...ms, answer: 'nxdomain' }), one()],
  ['dns: old address', dns({ ...ms, answer: 'old-address' }), all()],
  ['disk-wipe', diskWipe({ offFor: seconds(5) }), one()],
  ['file-damage: bits', fileDamage({ damage: 'flipped-bits', offFor: seconds(5) }), one()],
  ['file-damage: end', fileDamage({ damage: 'cut-off-end', offFor: seconds(5) }), one()],
  ['file-damage: copy', fileDamage({ damage: 'older-copy', offFor: seconds(5) }), one()],
  ['replace', replace({ offFor: seconds(5), hostname: 'toy-4', address: 'new' }), one()],
  ['clock-skew: jump', clockSkew({ ...ms, jumpMs: -60_000 }), one()],
  ['clock-skew: drift', clockSkew({ ...ms, drift: 0.2 }), one()],
  ['disk-full', diskFull(ms), one()],
  ['disk-read-only', diskReadOnly(ms), one()],
  ['disk-stall', diskStall(ms), one()],
  ['disk-slow: delay', diskSlow({ ...ms, delayMs: 20 }), one()],
  ['disk-slow: rate', diskSlow({ ...ms, kibPerSecond: 512 }), one()],
  ['disk-error', diskError(ms), one()],
  ['crash', crash({ program: 'toyd' }), one()],
  ['cpu-starve', cpuStarve({ ...ms, cpus: 0.1 }), one()],
  ['memory-squeeze', memorySqueeze({ ...ms, memoryMiB: 64 }), one()],
];

test('every kind of fault is tested here', () => {
  const tried = new Set(everyFault.map(([, { kind }]) => kind));
  const known = faults.map(({ kind }) => kind);
  // The first is in bmc.test.ts.
  expect(known.filter((kind) => !tried.has(kind))).toEqual(['bmc-unreachable', 'none']);
});

const reasonsAbout = async (injection: Injection, dials: Partial<ToySettings> = {}) => {
  const { verdict } = await runInMemory({ schedule: [injection], expect: [], dials });
  return verdict.inconclusiveReasons;
};

test('the crash of a program that is not running there is not proven', async () => {
  const [reason] = await reasonsAbout(at(0, crash({ program: 'toy' }), one()));
  expect(reason).toContain('no program of that name ran there');
});

test('a process that has to be killed at the end of a stop still counts as stopped', async () => {
  const injection = at(seconds(1), stop({ downFor: seconds(5) }), role('primary'));
  expect(await reasonsAbout(injection, { stops: 'when-killed' })).toEqual([]);
});

test.each(everyFault)('%s is proven if it takes effect', async (_, fault, target) => {
  expect(await reasonsAbout(at(seconds(1), fault, target))).toEqual([]);
});

test.each(everyFault)(
  '%s is not proven if it has no effect, and the verdict is unknown',
  async (_, fault, target) => {
    const injection = at(seconds(1), fault, target);
    const { verdict } = await runInMemory({ schedule: [injection], dials: { faults: 'ignored' } });
    expect(codesOf(verdict)).toBe('unknown unproven');
    expect(verdict.because).toContain('injection not proven');
  },
);

test.each([
  ['delay', degrade({ ...ms, delayMs: 0.2 })],
  ['jitter', degrade({ ...ms, delayMs: 50, jitterMs: 0.2 })],
  ['jump', clockSkew({ ...ms, jumpMs: 20 })],
  ['drift', clockSkew({ ...ms, drift: 0.00001 })],
] as const)('a %s too small to measure is not proven', async (_, fault) => {
  const [reason = ''] = await reasonsAbout(at(seconds(1), fault, one()));
  expect(reason).toContain("can't be distinguished from");
});

test.each([
  ['is proven if clients could still reach it', 'everywhere', true],
  ['is not proven if nothing could reach it', 'with-others', false],
] as const)('the power cut of a machine that is cut off %s', async (_, clients, proven) => {
  const { history } = await runInMemory({
    schedule: [
      at(0, partition({ lasts: seconds(8), clients }), machine(1)),
      at(seconds(2), powerCycle({ offFor: seconds(2) }), machine(1)),
    ],
  });
  expect(history.events.of('injected')[1]?.proofs.every(({ holds }) => holds)).toBe(proven);
});

test('a rolling fault hits every machine in turn, and each is healed before the next', async () => {
  const { history, verdict } = await runInMemory({
    schedule: [at(seconds(1), kill({ downFor: seconds(4) }), rolling(all()))],
    expect: [],
  });
  expect(verdict.inconclusiveReasons).toEqual([]);
  const steps = [...history.events].flatMap((event) =>
    event.type === 'injected' || event.type === 'healed' ? [[event.type, event.step]] : [],
  );
  expect(steps).toEqual([
    ['injected', 0],
    ['healed', 0],
    ['injected', 1],
    ['healed', 1],
    ['injected', 2],
    ['healed', 2],
  ]);
});

test('a staggered fault hits the next machine after the pause, healed or not', async () => {
  const { history } = await runInMemory({
    schedule: [at(seconds(1), unplug({ lasts: seconds(5) }), staggered(all(), 1_000))],
    expect: [],
  });
  const times = history.events.of('injected').map(({ t }) => t);
  expect(times.map((time) => Math.round((time - (times[0] ?? 0)) / 1_000))).toEqual([0, 1, 2]);
});

test('a service that no machine has is rejected before anything is started', async () => {
  const injection = at(seconds(1), kill({ downFor: seconds(1) }), service('mariadb', all()));
  await expect(runInMemory({ schedule: [injection] })).rejects.toThrow(
    "fault 1: expected a service of the topology (toyd), found 'mariadb'",
  );
});

test('a fault whose target role no machine has is not injected', async () => {
  const { verdict } = await runInMemory({
    schedule: [
      at(seconds(1), kill({ downFor: seconds(4) }), all(), { jitterMs: 0 }),
      at(seconds(3), kill({ downFor: seconds(1) }), role('primary'), { jitterMs: 0 }),
    ],
  });
  expect(verdict.gaps).toContainEqual(
    expect.objectContaining({ code: 'not-injected', scope: { measures: 'timing', faultIndex: 1 } }),
  );
});

test('every fault is journalled before it is injected, and removed when it is healed', async () => {
  const entries: string[] = [];
  const journal: Journal = {
    begin: async ({ id, fault, machines }) => {
      entries.push(`begin ${id}: ${fault.kind} on ${machines.join(', ')}`);
    },
    finish: async (id) => {
      entries.push(`finish ${id}`);
    },
  };
  const { history } = await runInMemory({
    schedule: [at(seconds(1), unplug({ lasts: seconds(2) }), machine(2))],
    journal,
  });
  expect(entries).toEqual(['begin memory_0: unplug on toy-2', 'finish memory_0']);
  expect(history.events.of('healed')).toHaveLength(1);
});

test('a schedule with an invalid setting is rejected before anything starts, and the error names the setting', async () => {
  const wrong = { ...degrade({ ...ms, loss: 0.5 }), settings: { loss: 7 } };
  await expect(
    runInMemory({ schedule: [at(0, { ...degrade(ms), ...wrong }, one())] }),
  ).rejects.toThrow(/fault 1, degrade:.*loss: .*found 7/);
  const unheard = { kind: 'meteor', settings: {}, lastsMs: 1 };
  await expect(runInMemory({ schedule: [at(0, unheard, one())] })).rejects.toThrow(
    "no fault named 'meteor'",
  );
});

test('the same seed gives the same history', async () => {
  const one = await runInMemory({ seed: 7 });
  const other = await runInMemory({ seed: 7 });
  expect([...one.history.events]).toEqual([...other.history.events]);
});

test('the settings of systems are queried after they have formed, and before any other request', async () => {
  const given = { system: 'toy', asInFiles: 1, others: [] };
  const { history } = await runInMemory({
    askSettings: async (systems) =>
      systems.map(({ system: { name } }) => ({ ...given, system: name })),
  });
  const [steady] = history.events.of('phase').filter(({ settings }) => settings !== undefined);
  expect(steady).toMatchObject({ phase: 'steady', settings: [given] });
  const [first] = history.events.operations('set');
  expect(first?.invokedAt).toBeGreaterThanOrEqual(steady?.t ?? Number.POSITIVE_INFINITY);
});

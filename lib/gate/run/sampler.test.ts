import { expect, test } from 'vitest';
import { seededRandom } from '../../core/async/random.ts';
import { seconds } from '../../core/text/duration.ts';
import { none } from '../../faults/none.ts';
import { kill } from '../../faults/process/kill.ts';
import { downtime, nothingLost, rto } from '../../judge/measures/assertions.ts';
import { measures } from '../../judge/measures/index.ts';
import { reportOf } from '../../judge/verdict/report.ts';
import type { SystemTimer } from '../../model/product/periodic-timer.ts';
import { afterRecovery, at } from '../../model/scenario/schedule.ts';
import { role } from '../../model/scenario/target.ts';
import { type MemoryRunOptions, runInMemory } from '../../testing/simulated/run-in-memory.ts';
import type { Sample } from '../verdict/outcome.ts';
import type { SampleRequest } from './run-control.ts';
import { sampledRunOf } from './sampled-run.ts';
import { injectionTimeOf, phaseOf, samplerOf } from './sampler.ts';

const key = { scenario: 'toy-kill', arm: 'candidate', pair: 0, seed: 1 } as const;
const killed = at(0, kill({ downFor: seconds(15) }), role('primary'));
const calm = afterRecovery(none({ lasts: seconds(6) }), role('primary'));

/** Samples these faults, in this order, on one toy cluster. */
async function sampled(
  faults: readonly number[],
  options: MemoryRunOptions = {},
  timers: readonly SystemTimer[] = [],
  more: Pick<SampleRequest, 'beginsPart'> = {},
) {
  const requests = faults.map((fault, place) => ({
    ...more,
    fault,
    pair: faults.slice(0, place).filter((one) => one === fault).length,
  }));
  const live: Sample[] = [];
  const control = { next: async () => requests.shift(), onSample: (one: Sample) => live.push(one) };
  const { history } = await runInMemory({
    schedule: [killed, calm],
    expect: [rto.all.atMost(seconds(2)), nothingLost],
    ...options,
    sampler: (scenario) => samplerOf(scenario, { key, control, timersOf: () => timers }),
  });
  const report = reportOf(history, measures);
  const { events } = history;
  const heldMs = events
    .of('healed')
    .map(({ t }, index) => t - (events.of('injected')[index]?.t ?? 0));
  return { report, events, heldMs, run: sampledRunOf(report, { key, samples: live }) };
}

const valuesOf = (samples: readonly Sample[], measure: string) =>
  samples.map(({ findings }) => {
    const found = findings.find((one) => one.measure.name === measure)?.finding;
    return found?.status === 'known' ? found.value : undefined;
  });

test('one cluster gives many samples, and is read and restarted once', async () => {
  const { run, events, report } = await sampled([0, 1, 0, 0]);
  expect(run.samples.map(({ fault, pair, isFirst }) => [fault, pair, isFirst])).toEqual([
    [0, 0, true],
    [1, 0, true],
    [0, 1, false],
    [0, 2, false],
  ]);
  expect(events.of('final-read')).toHaveLength(2 * 3);
  expect([report.verdict.kind, report.verdict.judgements.length]).toEqual(['pass', 4 + 1]);
});

test('all repetitions of a fault are one sample, with their total downtime', async () => {
  const repeat = { times: 3, upFor: seconds(1) };
  const { run } = await sampled([0, 0], {
    dials: { electionMs: 600_000 },
    schedule: [at(0, kill({ downFor: seconds(1) }), role('primary'), { repeat })],
    expect: [downtime.atMost(seconds(4)), rto.all.atMost(seconds(6))],
  });
  const about3s = expect.closeTo(3_000, -3);
  expect(valuesOf(run.samples, 'downtime')).toEqual([about3s, about3s]);
  const verdicts = run.samples.flatMap(({ assertions }) => assertions.map((one) => one.verdict));
  expect(new Set(verdicts)).toEqual(new Set(['pass']));
});

test('a waived loss fails no sample', async () => {
  const waivers = [{ measure: 'lost-writes', reason: 'We know.' }];
  const { run } = await sampled([0, 0], { dials: { replication: 'late' }, waivers });
  expect(valuesOf(run.samples, 'lost-writes')).not.toContain(0);
  const results = run.samples.flatMap(({ assertions }) => assertions);
  expect(results.map(({ verdict }) => verdict)).toEqual(['pass', 'pass', 'pass', 'pass']);
});

test('every sample knows of a fence device that cannot work in a run', async () => {
  const options = {
    dials: { electionMs: 4_000 },
    fencingGap: async () => ({ fencingGap: 'no PDU' }),
  };
  const { run } = await sampled([0, 0], options);
  const gaps = [{ code: 'cannot-fence', because: 'no PDU' }];
  const one = {
    gaps,
    assertions: [{ verdict: 'unknown', gap: 'cannot-fence' }, { verdict: 'pass' }],
  };
  expect(run).toMatchObject({ gaps, samples: [one, one] });
});

test.each(['rto.all', 'rto.redundancy'])(
  'a sample has the %s that the whole history gives later',
  async (name) => {
    const { run, report } = await sampled([0, 1, 0]);
    const whole = report.measurements.find(({ measure }) => measure.name === name)?.findings ?? [];
    expect(valuesOf(run.samples, name)).toEqual(whole.map((one) => 'value' in one && one.value));
    expect(valuesOf(run.samples, name)[0]).toBeGreaterThan(500);
  },
);

test('with `until: served`, a fault is healed once service is back and stable, if a client noticed it', async () => {
  const schedule = [killed, calm].map((one) => ({ ...one, until: 'served' as const }));
  const { heldMs, run } = await sampled([0, 1], { schedule });
  const [rtoMs = 0] = valuesOf(run.samples, 'rto.all');
  expect(((heldMs[0] ?? 0) - rtoMs) / 1_000).toBeCloseTo(4, 0);
  expect(heldMs[1]).toBeGreaterThanOrEqual(seconds(6));
});

test('any other fault lasts in full, so that a sample has a late second outage too', async () => {
  expect((await sampled([0])).heldMs[0]).toBeGreaterThanOrEqual(seconds(15));
});

test('each loss is attributed to the sample that caused it, and counts once', async () => {
  const { run, report } = await sampled([0, 1, 0, 1], { dials: { replication: 'late' } });
  const lost = valuesOf(run.samples, 'lost-writes');
  expect(lost.map((writes = -1) => Math.sign(writes))).toEqual([1, 0, 1, 0]);
  expect(report.verdict.because).toContain(`lost-writes is ${(lost[0] ?? 0) + (lost[2] ?? 0)},`);
  expect(run.assertions.filter(({ verdict }) => verdict === 'fail')).toEqual([]);
});

test('a cluster that does not recover takes no further sample', async () => {
  const { run } = await sampled([0, 0, 0], { dials: { recovery: 'never' } });
  expect(run.samples).toMatchObject([{ notRecovered: expect.stringContaining('last state') }]);
});

test('a cluster that gets no fault says so, and not that its scenario lacks assertions', async () => {
  const { run } = await sampled([], { expect: [rto.all.atMost(seconds(2))] });
  expect(run).toMatchObject({
    verdict: 'unknown',
    because: 'no fault was injected into this cluster',
  });
  expect((await sampled([0], { expect: [] })).run.because).toBe('the scenario has no assertions');
});

test('a fault that is not proven gives a sample without any time', async () => {
  const { run } = await sampled([0], { dials: { faults: 'ignored' } });
  expect(run.samples).toMatchObject([{ isProven: false }]);
  expect(run.samples.flatMap(({ findings }) => findings.flatMap(({ span }) => span ?? []))).toEqual(
    [],
  );
});

const timer = (ticks: 'seen' | 'missing'): SystemTimer => ({
  system: 'toy',
  name: 'ping',
  tick: 'a ping',
  periodMs: 1_000,
  isRelevantTo: () => true,
  sources: () => [
    async (onTick, clock) => {
      let cancel = () => {};
      const wait = () => {
        cancel = clock.alarm(1_000 - (clock.now() % 1_000), () => {
          if (ticks === 'seen') onTick({ at: clock.now(), uncertaintyMs: 0 });
          wait();
        });
      };
      wait();
      return { [Symbol.asyncDispose]: async () => cancel() };
    },
  ],
});

test('the pair determines the phase of the timer, whatever the arm and the seed', async () => {
  const phasesOf = async (seed: number, electionMs: number) => {
    const { events } = await sampled([0, 0, 0, 0], { seed, dials: { electionMs } }, [
      timer('seen'),
    ]);
    return events.of('injected').map(({ sinceTick }) => Math.round((sinceTick?.ms ?? -1) / 20));
  };
  const planned = [0, 1, 2, 3].map((pair) => Math.round(phaseOf(pair) * 50));
  expect([await phasesOf(1, 1_000), await phasesOf(2, 1_730)]).toEqual([planned, planned]);
});

test.each([4, 7, 20])('the phases of %i pairs leave no gap of twice their share', (pairs) => {
  const phases = Array.from({ length: pairs }, (_, pair) => phaseOf(pair)).toSorted(
    (a, b) => a - b,
  );
  const gaps = phases.map((phase, place) => (phases[place + 1] ?? 1 + (phases[0] ?? 0)) - phase);
  expect(Math.max(...gaps)).toBeLessThan(2 / pairs);
});

test('a timer whose ticks do not appear invalidates no sample, and is waited for only once', async () => {
  const { run, events } = await sampled([0, 0], {}, [timer('missing')]);
  expect(run.samples.map(({ isProven }) => isProven)).toEqual([true, true]);
  expect(events.of('ordered').map(({ entry }) => entry.tick?.of)).toEqual(['ping', undefined]);
});

test('a timer whose ticks cannot be observed gets a random phase of its whole period', () => {
  const timers = [{ name: 'net_ticktime', tick: '', periodMs: 2_500, isRelevantTo: () => true }];
  const random = seededRandom(1, 'moments');
  const delays = Array.from(
    { length: 100 },
    () => injectionTimeOf(killed, { timers, pair: 0, random }).delayMs,
  );
  const fifths = new Set(delays.map((ms) => Math.floor(ms / 500)));
  expect(fifths).toEqual(new Set([0, 1, 2, 3, 4]));
});

test('the clients start over before each further sample', async () => {
  let starts = 0;
  const system: MemoryRunOptions['system'] = (toy) => {
    const { set } = toy.dataModels;
    if (set === undefined) return toy;
    const startOver = async (index: number) => index === 0 && ++starts > 0;
    const open: typeof set.open = (machines, options) => ({
      ...set.open(machines, options),
      startOver: () => startOver(options.clientIndex),
    });
    return { ...toy, dataModels: { set: { ...set, open } } };
  };
  const { run } = await sampled([0, 0, 0], { system });
  expect(starts).toBe(2);
  expect(run.samples.map(({ isProven }) => isProven)).toEqual([true, true, true]);
});

test.for([
  ['returns to the node', 3],
  ['stays away from the node', 1],
] as const)(
  'if the load %s that a fault has hit, the cluster gives %i samples of it',
  async ([how, count]) => {
    let asked = 0;
    const system: NonNullable<MemoryRunOptions['system']> = (toy) => ({
      ...toy,
      traffic: {
        includesPolls: false,
        count: async () => {
          asked += 1;
          return new Map([[asked > 1 && how.startsWith('stays') ? 'toy-3' : 'toy-2', 1_000]]);
        },
      },
    });
    // A replica that is down moves no role.
    const schedule = [at(0, kill({ downFor: seconds(1) }), role('serving'))];
    const { run } = await sampled([0, 0, 0], { system, schedule });
    expect([run.samples.length, run.verdict]).toEqual([count, 'pass']);
  },
);

test('the load may follow an election, without a new cluster', async () => {
  const schedule = [at(0, kill({ downFor: seconds(5) }), role('serving'))];
  const { run, events } = await sampled([0, 0, 0], { schedule });
  const [first, second] = events.of('injection').map(({ machines }) => machines);
  expect(first).not.toEqual(second);
  expect(run.samples).toHaveLength(3);
});

test('the next of joined scenarios gets the cluster only if no role has moved', async () => {
  const countAfter = async (faults: readonly number[]) =>
    (await sampled(faults, {}, [], { beginsPart: true })).run.samples.length;
  expect([await countAfter([1, 0]), await countAfter([0, 1])]).toEqual([2, 1]);
});

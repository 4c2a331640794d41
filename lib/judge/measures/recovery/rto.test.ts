import { expect, test } from 'vitest';
import {
  faultAt,
  goodProbes,
  type LiteralProbe,
  literalHistory,
  probeEvents,
} from '../testing/literal-history.ts';
import { scriptedHistory } from '../testing/scripted-cluster.ts';
import { longestOutage } from './longest-outage.ts';
import { rtoAll, rtoAny } from './rto.ts';

const F = 1_000;

/** The finding of a run with a fault at 1 s. */
function measure(probes: readonly LiteralProbe[], clock = rtoAll) {
  const history = literalHistory([faultAt(F), ...probeEvents(probes)]);
  const [finding] = clock.of(history);
  return finding;
}

test('RTO is 0 if no probe fails', () => {
  expect(measure(goodProbes(0, 4_000))).toMatchObject({ status: 'known', value: 0 });
});

test('RTO ends with the completion of the first probe of the stable period', () => {
  const outage = [1_100, 1_200, 1_300].map((due) => ({ due, after: 20, type: 'fail' as const }));
  const found = measure([...goodProbes(0, 1_100), ...outage, ...goodProbes(1_400, 4_000)]);
  expect(found).toMatchObject({ status: 'known', value: 405, resolution: 101 });
});

test('a clean stop counts from when it holds its clients, and not from its exit', () => {
  const stop = { ...faultAt(1_400), orderedAt: F };
  const probes = [
    ...goodProbes(0, F),
    { due: F, after: 400, type: 'info' as const },
    ...goodProbes(2_000, 6_000),
  ];
  const history = literalHistory([stop, ...probeEvents(probes)]);
  for (const { of } of [rtoAll, longestOutage])
    expect(of(history)).toMatchObject([{ value: 1_005 }]);
});

test('a failure within the timing uncertainty of the next fault belongs to that fault', () => {
  const next = 5_000;
  const met = { due: next - 50, after: 40, type: 'info' as const };
  const probes = [...goodProbes(0, 4_950), met, ...goodProbes(5_200, 9_000)];
  const histories = [20, 5].map((uncertaintyMs) =>
    literalHistory([faultAt(F), faultAt(next, 1, uncertaintyMs), ...probeEvents(probes)]),
  );
  const values = histories.map((history) =>
    [rtoAll, longestOutage].map(({ of }) =>
      of(history).map((found) => found.status === 'known' && found.value),
    ),
  );
  expect(values).toEqual([
    [
      [0, 215],
      [0, 215],
    ],
    [
      [4_205, 0],
      [255, 0],
    ],
  ]);
});

test('a failure after the next fault was ordered belongs to that fault and starts its RTO', () => {
  const next = 5_000;
  const met = { due: next - 50, after: 30, type: 'fail' as const };
  const probes = [...goodProbes(0, 4_950), met, ...goodProbes(5_200, 9_000)];
  const [first, second] = [undefined, next - 60].map((orderedAt) => {
    const injection = { ...faultAt(next, 1), ...(orderedAt === undefined ? {} : { orderedAt }) };
    const history = literalHistory([faultAt(F), injection, ...probeEvents(probes)]);
    return rtoAll.of(history).map((found) => found.status === 'known' && found.value);
  });
  expect(first).toEqual([4_205, 0]);
  expect(second).toEqual([0, 225]);
});

test('a load that stops soon after a fault is no evidence of recovery, even if another fault follows', () => {
  const loads = [
    { t: 1_200, type: 'load', workload: 'set', stage: 'ends' },
    { t: 8_000, type: 'load', workload: 'set', stage: 'begins' },
  ] as const;
  const probes = [...goodProbes(0, 1_200), ...goodProbes(8_000, 15_000)];
  const history = literalHistory([
    faultAt(F),
    faultAt(10_000, 1),
    ...loads,
    ...probeEvents(probes),
  ]);
  const found = [rtoAll, longestOutage].map(({ of }) => of(history).map(({ status }) => status));
  expect(found).toEqual([
    ['unknown', 'known'],
    ['unknown', 'known'],
  ]);
});

test('an acknowledgement in flight at the fault is not a recovery', () => {
  const inFlight = { due: 950, after: 100 };
  const failing = { due: 1_100, after: 20, type: 'info' as const };
  const found = measure([...goodProbes(0, 900), inFlight, failing, ...goodProbes(2_000, 4_000)]);
  expect(found).toMatchObject({ status: 'known', value: 1_005 });
});

test('a probe in flight at the fault that never gets a response begins the outage', () => {
  const found = measure([...goodProbes(0, 900), { due: 950 }, ...goodProbes(1_500, 4_000)]);
  expect(found).toMatchObject({ status: 'known', value: 505 });
});

test('a single good response during an outage is not a recovery', () => {
  const fails = (due: number) => ({ due, after: 20, type: 'fail' as const });
  const found = measure([
    ...goodProbes(0, 1_100),
    fails(1_100),
    { due: 1_200, after: 5 },
    fails(1_900),
    ...goodProbes(2_000, 4_000),
  ]);
  expect(found).toMatchObject({ status: 'known', value: 1_005 });
});

test('a successful response after its deadline is not good', () => {
  const late = { due: 1_100, after: 501 };
  const found = measure([...goodProbes(0, 1_100), late, ...goodProbes(1_200, 4_000)]);
  expect(found).toMatchObject({ status: 'known', value: 205 });
});

test('a second outage that has not ended makes the RTO a lower bound', () => {
  const noise = { due: 3_950, after: 20, type: 'fail' as const };
  const outage = { due: 1_100, after: 20, type: 'fail' as const };
  const found = measure([...goodProbes(0, 1_100), outage, ...goodProbes(1_200, 3_900), noise]);
  expect(found).toMatchObject({ status: 'censored', atLeast: 205 });
});

test('a probe belongs to the next fault if it was still within its deadline then, but not if it was overdue', () => {
  const lost = (due: number) =>
    rtoAll.of(
      literalHistory([
        faultAt(F),
        faultAt(9_000, 1),
        ...probeEvents([...goodProbes(0, 8_000), { due }, ...goodProbes(9_500, 13_000)]),
      ]),
    );
  expect(lost(8_950)).toMatchObject([{ value: 0 }, { value: 505 }]);
  expect(lost(8_450)).toMatchObject([{ value: 8_505 }, { value: 505 }]);
});

test('a failure after the next fault is not attributed to the first fault', () => {
  const failing = { due: 3_100, after: 20, type: 'fail' as const };
  const probes = [...goodProbes(0, 3_100), failing, ...goodProbes(3_200, 6_000)];
  const history = literalHistory([faultAt(F), faultAt(3_000, 1), ...probeEvents(probes)]);
  expect(rtoAll.of(history)).toMatchObject([{ value: 0 }, { value: 205 }]);
});

test('a cluster that never recovers has a censored RTO, not 0', () => {
  const dead = [1_100, 2_000, 3_000].map((due) => ({ due, after: 20, type: 'fail' as const }));
  const found = measure([...goodProbes(0, 1_100), ...dead]);
  expect(found).toMatchObject({ status: 'censored', atLeast: 2_000 });
});

test('a recording that ends within the stability window proves no recovery', () => {
  const outage = { due: 1_100, after: 20, type: 'fail' as const };
  const found = measure([...goodProbes(0, 1_100), outage, ...goodProbes(1_200, 2_000)]);
  expect(found).toMatchObject({ status: 'censored', atLeast: 900 });
});

test('RTO is unknown if the recording ends right after the fault', () => {
  expect(measure(goodProbes(0, 1_500))).toMatchObject({ status: 'unknown' });
});

test('rto.any waits for the first client, and rto.all for every client', () => {
  const client = (number: number, dues: readonly number[], type: 'ok' | 'fail') =>
    dues.map((due) => ({ due, clientIndex: number, after: 5, type }));
  const probes = [
    ...client(0, [1_100], 'fail'),
    ...client(0, [1_300, 1_500, 1_700, 1_900, 2_100, 2_300, 2_500, 3_500], 'ok'),
    ...client(1, [1_200, 1_400, 1_600, 1_800], 'fail'),
    ...client(1, [2_000, 2_200, 2_400, 2_600, 2_800, 3_000, 3_200, 3_600], 'ok'),
  ];
  expect(measure(probes, rtoAny)).toMatchObject({ status: 'known', value: 305, resolution: 201 });
  expect(measure(probes, rtoAll)).toMatchObject({ status: 'known', value: 905, resolution: 101 });
});

test('a history without a fault has no findings', () => {
  expect(rtoAll.of(literalHistory(probeEvents(goodProbes(0, 1_000))))).toEqual([]);
});

test('an outage right after two overlapping faults counts for both', () => {
  const outage = [1_500, 1_600].map((due) => ({ due, after: 20, type: 'fail' as const }));
  const probes = [...goodProbes(0, 1_500), ...outage, ...goodProbes(1_700, 6_000)];
  const history = literalHistory([faultAt(F), faultAt(1_400, 1), ...probeEvents(probes)]);
  expect(rtoAll.of(history)).toMatchObject([{ value: 305 }, { value: 305 }]);
});

test('a long fault does not add up the failback of a later one', () => {
  const history = scriptedHistory({
    entries: [
      { fault: 'degrade', from: 1_000, until: 30_000 },
      { fault: 'kill', from: 10_000, until: 15_000 },
    ],
    outages: [
      { from: 1_000, until: 4_000 },
      { from: 10_000, until: 11_000 },
      { from: 18_000, until: 20_000 },
    ],
    endMs: 33_000,
  });
  expect(rtoAll.of(history)).toMatchObject([{ value: 3_005 }, { value: 2_005 }]);
});

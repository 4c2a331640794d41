import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../../history/history.ts';
import { judge } from '../../verdict/judge.ts';
import { downtime as limit } from '../assertions.ts';
import {
  faultAt,
  goodProbes,
  type LiteralProbe,
  literalHistory,
  probeEvents,
} from '../testing/literal-history.ts';
import { faultEvents } from '../testing/scripted-cluster.ts';
import { downtime } from './downtime.ts';

const steps = [1_000, 2_000].map((t, step) => ({ ...faultAt(t), step }));

const measure = (probes: readonly LiteralProbe[], injections: readonly HistoryEvent[] = steps) =>
  downtime.of(literalHistory([...injections, ...probeEvents(probes)]));

/** The probes until 6 s. Those that are due at these times fail. */
const failingIf = (fails: (due: number) => boolean) =>
  goodProbes(0, 6_000).map((one) => (fails(one.due) ? { ...one, type: 'fail' as const } : one));

const isDown = (due: number) => due >= 1_000 && due < 3_000 && due % 1_000 < 500;
const next = { ...faultAt(4_000), index: 1 };

test('the periods of all repetitions add up, without a pause that is shorter than the stability window', () => {
  expect(measure(failingIf(isDown))).toMatchObject([
    { subject: { faultIndex: 0, workload: 'set' }, status: 'known', value: 1_010, resolution: 401 },
  ]);
});

test('downtime that lasts through several repetitions counts once', () => {
  const probes = failingIf((due) => due >= 1_000 && due < 3_000);
  expect(measure(probes)).toMatchObject([{ value: 2_005, note: 'in one period' }]);
});

test('the time in which only one client is not served counts in full', () => {
  const probes = failingIf((due) => due >= 1_000 && due <= 3_000 && due % 200 === 0);
  expect(measure(probes)).toMatchObject([{ value: 2_105 }]);
});

test('a period that begins after the next fault belongs to that fault', () => {
  const probes = failingIf((due) => isDown(due) || (due >= 4_000 && due < 4_200));
  const found = measure(probes, [...steps, next]);
  expect(found).toMatchObject([{ value: 1_010 }, { value: 205 }]);
});

test('the value is a lower bound unless the recording shows a stable service after the last repetition', () => {
  expect(measure(goodProbes(0, 6_000))).toMatchObject([{ status: 'known', value: 0 }]);
  expect(measure(goodProbes(0, 2_500))).toMatchObject([{ status: 'censored', atLeast: 0 }]);
  expect(measure(failingIf((due) => due === 5_200))).toMatchObject([{ status: 'censored' }]);
});

test('the late heals of all repetitions may explain the downtime that they add', () => {
  const late = [1_000, 3_000].flatMap((from, step) =>
    faultEvents({ fault: 'kill', index: 0, from, until: from + 1_300 }).map((one) => ({
      ...one,
      step,
    })),
  );
  const probes = failingIf((due) => due >= 1_000 && due < 4_300 && (due - 1_000) % 2_000 < 1_300);
  const history = literalHistory(
    [
      { t: 0, type: 'steadiness', steady: true, detail: '' },
      ...late,
      ...probeEvents(probes),
      { t: 6_000, type: 'end', outcome: 'complete' },
    ],
    { expect: [limit.atMost(2_100), limit.atMost(1_500)] },
  );
  expect(judge({ history, measures: [downtime] }).judgements).toMatchObject([
    { verdict: 'unknown', gap: { code: 'late-heal' } },
    { verdict: 'fail' },
  ]);
});

import { expect, test } from 'vitest';
import type { HistoryEvent } from '../core/history.ts';
import { deaf } from './deaf.ts';
import { literalHistory } from './literal-history.ts';

type Said = boolean | null | 'gone';

/** What one server is seen to be, a look a second. */
const looks = (all: readonly Said[], machine = 'rpc-1'): readonly HistoryEvent[] =>
  all.map((said, second) => ({
    ...{ t: second * 1_000, type: 'observation', system: 'messaging', machine },
    ...{ reachable: said !== 'gone', role: 'none', members: [], state: {} },
    ...(said === 'gone' ? {} : { answers: said }),
  }));

const broker = (second: number, full: boolean): HistoryEvent => ({
  ...{ t: second * 1_000 - 1, type: 'redundancy', system: 'rabbitmq', full, detail: '' },
});

const measure = (...events: readonly HistoryEvent[]) => deaf.of(literalHistory(events));

test('a server that lives and answers nobody, while its broker is whole, is deaf', () => {
  expect(
    measure(
      broker(0, true),
      ...looks([true, false, false, false, true]),
      ...looks([true], 'rpc-2'),
    ),
  ).toEqual([
    {
      status: 'known',
      subject: { system: 'messaging', machine: 'rpc-1' },
      value: 2_000,
      resolution: 100,
      evidence: [3, 5],
      note: '1.0 s to 3.0 s; it ended by itself',
    },
    {
      status: 'known',
      subject: { system: 'messaging', machine: 'rpc-2' },
      value: 0,
      resolution: 100,
      evidence: [],
      note: '',
    },
  ]);
});

test('a broker that is not whole makes nobody deaf', () => {
  expect(measure(broker(0, false), ...looks([true, false, false, true]))).toMatchObject([
    { status: 'known', value: 0 },
  ]);
});

test('where nobody watched a broker, nothing is known', () => {
  expect(measure(...looks([true, false, false, true]))).toMatchObject([
    { status: 'unknown', reason: 'nobody watched what it is asked through' },
  ]);
});

test('a process that is gone is not deaf, and its restart is told as the cure', () => {
  const seen = looks([true, false, false, 'gone', true]);
  expect(measure(broker(0, true), ...seen)).toMatchObject([
    { value: 1_000, note: '1.0 s to 2.0 s; its restart ended that' },
  ]);
});

test('where nobody could tell for long, it is not known', () => {
  const nobody = Array.from({ length: 8 }, () => null);
  expect(measure(broker(0, true), ...looks([true, ...nobody, true]))).toMatchObject([
    { status: 'unknown', reason: 'for 7.0 s nobody could tell whether it answers' },
  ]);
  expect(measure(broker(0, true), ...looks([false, false, ...nobody, true]))).toMatchObject([
    { status: 'censored', atLeast: 1_000 },
  ]);
});

test('the harness’s own restart of everything counts for nothing', () => {
  const final: HistoryEvent = { t: 500, type: 'phase', phase: 'final' };
  expect(measure(broker(0, true), final, ...looks([true, false, false]))).toMatchObject([
    { value: 0 },
  ]);
});

test('each service of a machine is told apart, beside what its own list said, whatever else is not whole', () => {
  const state = { through: 'rabbitmq', listed: 'up', pingedEveryMs: 4_000 };
  const of = (system: string, said: readonly Said[]) =>
    looks(said).map((look) => ({ ...look, system, state }));
  const database: HistoryEvent = {
    t: 0,
    type: 'redundancy',
    system: 'galera',
    full: false,
    detail: '',
  };
  expect(
    measure(
      broker(0, true),
      database,
      ...of('conductor', [true, false, false]),
      ...of('scheduler', [true, true, true]),
    ),
  ).toMatchObject([
    {
      ...{ subject: { system: 'conductor' }, value: 1_000, resolution: 4_000 },
      note: '1.0 s to 2.0 s; it did not answer again; the list of services said "up" in 2 of 2 looks',
    },
    { subject: { system: 'scheduler' }, value: 0 },
  ]);
});

test.each([
  [4, { status: 'known', value: 0, resolution: 4_000 }],
  [8, { status: 'unknown' }],
])('where pings are seldom, %i looks without a word are held to the same 5 s', (length, found) => {
  const seen = looks([true, ...Array.from({ length }, () => null), true]);
  const state = { pingedEveryMs: 4_000 };
  expect(measure(broker(0, true), ...seen.map((look) => ({ ...look, state })))).toMatchObject([
    found,
  ]);
});

test('a broker that is never whole again clears nobody who is still silent', () => {
  expect(measure(broker(0, false), ...looks([true, false, false]))).toMatchObject([
    { status: 'unknown' },
  ]);
});

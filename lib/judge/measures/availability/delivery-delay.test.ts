import { expect, test } from 'vitest';
import { finalReadEvents, historyOfLoad, operationEvents } from '../testing/literal-history.ts';
import { deliveryDelay } from './delivery-delay.ts';

const delivery = (value: number) => ({ value, redelivered: false });

const operations = operationEvents([
  { f: 'send', value: 0, at: 0 },
  { f: 'send', value: 1, at: 100 },
  { f: 'send', value: 2, at: 200 },
  { f: 'receive', value: null, at: 300, answer: [delivery(0)] },
  { f: 'receive', value: null, at: 4_100, answer: [delivery(1), delivery(0)] },
  { f: 'receive', value: null, at: 9_200, answer: [] },
]);

const delayWith = (left: readonly number[]) =>
  deliveryDelay.of(
    historyOfLoad('queue', [...operations, ...finalReadEvents({ a: left }, { workload: 'load' })]),
  );

test('the delay ends with the first delivery, and a lost message has none', () => {
  expect(delayWith([])).toMatchObject([
    {
      status: 'known',
      value: 4_000,
      resolution: 200,
      note: '1 of 2 messages took longer than the deadline',
    },
  ]);
});

test('a message that is still queued has waited at least until the last poll', () => {
  expect(delayWith([2])).toMatchObject([{ status: 'censored', atLeast: 9_000 }]);
});

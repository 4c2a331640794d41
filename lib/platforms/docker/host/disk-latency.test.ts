import { setImmediate as settled } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { monotonicClock, sleepBy } from '../../../core/async/clock.ts';
import { watchFlushes, watchHostDisk } from './disk-latency.ts';

/** A file with one flush, whose end and end time the test controls. */
function oneFlush() {
  const flush = Promise.withResolvers<void>();
  const time = { now: 0 };
  const clock = { ...monotonicClock, now: () => time.now, sleep: sleepBy(() => () => undefined) };
  const watch = watchFlushes({ flush: () => flush.promise, close: async () => undefined }, clock);
  return { flush, time, watch };
}

test('a hanging flush is reported while it hangs, and once more after it ends', async () => {
  const { flush, time, watch } = oneFlush();
  time.now = 700;
  expect(watch.takeWaitMs()).toBe(700);
  time.now = 900;
  flush.resolve();
  await settled();
  time.now = 1_000;
  expect([watch.takeWaitMs(), watch.takeWaitMs()]).toEqual([900, 0]);
  await watch[Symbol.asyncDispose]();
});

test('a failed flush does not count as a stall', async () => {
  const { flush, time, watch } = oneFlush();
  flush.reject(new Error('ENOSPC'));
  await settled();
  time.now = 5_000;
  expect(watch.takeWaitMs()).toBeNull();
});

test('the disk of this host can be watched', async () => {
  await using watch = await watchHostDisk();
  expect(watch?.takeWaitMs()).toBeTypeOf('number');
});

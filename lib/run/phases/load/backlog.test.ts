import { expect, test } from 'vitest';
import { createBacklog } from './backlog.ts';

const terms = { spacingMs: 1_000, isChanged: false, latenessMs: 0 };

/** How many of five operations a client takes at once, after these response times and failures. */
function admittedAfter(responses: readonly (number | 'fail')[]): number {
  const backlog = createBacklog(3_000);
  let now = 0;
  for (const ms of responses) {
    backlog.admits(now, terms);
    if (ms === 'fail')
      backlog.onSettled({ type: 'fail', error: { code: 'EPIPE', message: '' } }, now, now);
    else backlog.onSettled({ type: 'ok', machine: 'a' }, now, now + ms);
    now += 10_000;
  }
  return [1, 2, 3, 4, 5].filter(() => backlog.admits(now, terms)).length;
}

const slow = Array<number>(8).fill(2_000);

test('a server that is slow after an outage gets the full load, however few responses came before', () => {
  expect(admittedAfter([900, 400, 300, 'fail', ...slow])).toBe(5);
});

test('a server that has always been that slow needs more clients', () => {
  expect(admittedAfter(slow)).toBe(1);
  expect(admittedAfter(['fail', ...slow])).toBe(1);
});

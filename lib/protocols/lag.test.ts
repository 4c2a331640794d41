import { expect, test } from 'vitest';
import { lagTracker, type Positions } from './lag.ts';

type At<Value> = (second: number) => Value;

/** Polls a source and a replica for 12 s. Each `x` is a second in which the replica lags. */
function lagging(source: At<number | undefined>, replica: At<Positions | undefined>): string {
  let now = 0;
  const tracker = lagTracker({ now: () => now });
  return Array.from({ length: 12 }, (_, second) => {
    now = second * 1_000;
    const [written, positions] = [source(second), replica(second)];
    if (written !== undefined) tracker.wrote('a', written);
    return positions && tracker.lags('b', 'a', positions) ? 'x' : '.';
  }).join('');
}

const load: At<number> = (second) => 100 + second;
const behind = (by: number) => (second: number) => ({ received: load(second - by) });
const silent: At<Positions> = (second) => ({ received: load(Math.min(second, 2)) });
const withGap =
  <Value>(at: At<Value>) =>
  (second: number) =>
    second > 2 && second < 8 ? undefined : at(second);
const firstWrite: At<number> = (second) => (second < 6 ? 1 : 2);

test.for<[string, At<number | undefined>, At<Positions | undefined>, string]>([
  ['is always a little behind', load, behind(1), '............'],
  ['is polled after its source', load, behind(-1), '............'],
  ['is polled again after a pause', withGap(load), withGap(behind(1)), '............'],
  [
    'gets a write after an idle time',
    firstWrite,
    (second) => ({ received: firstWrite(second - 1) }),
    '............',
  ],
  ['is always far behind', load, behind(5), '..xxxxxxxxxx'],
  ['receives no more', load, silent, '.....xxxxxxx'],
  ['has not noticed that its source is back', withGap(load), silent, '........xxxx'],
  [
    'has not noticed that its source has a new log',
    (second) => (second < 3 ? load(second) : second),
    silent,
    '.......xxxxx',
  ],
  [
    'receives and does not apply',
    load,
    (second) => ({ received: load(second), applied: 100 }),
    '...xxxxxxxxx',
  ],
])('a replica that %s', ([, source, replica, expected]) => {
  expect(lagging(source, replica)).toBe(expected);
});

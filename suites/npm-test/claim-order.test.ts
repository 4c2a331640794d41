import { expect, test } from 'vitest';
import { apart, type Place, rankOf, rankOfAll } from './claim-order.ts';

/** Ten suites, of one claim to ten. */
const places = Array.from({ length: 10 }, (_, suite) =>
  Array.from(
    { length: suite + 1 },
    (__, claim): Place => ({ suite, suites: 10, claim, claims: suite + 1 }),
  ),
).flat();

/** In which order they run on a day, where these suites have changed. */
function orderOf(day: number, changed: readonly number[] = []): readonly Place[] {
  const rank = (place: Place) => rankOf(place, { day, changed: changed.includes(place.suite) });
  return places.toSorted((one, other) => rank(one) - rank(other));
}

test.for([
  { share: 0.5, nights: 5 },
  { share: 0.3, nights: 8 },
  { share: 0.1, nights: 21 },
])('where $share of all claims fits into a night, $nights nights run all of them', (night) => {
  const fitting = Math.ceil(night.share * places.length);
  for (const first of [0, 7, 20_440]) {
    const days = Array.from({ length: night.nights }, (_, index) => first + index);
    const run = new Set(days.flatMap((day) => orderOf(day).slice(0, fitting)));
    expect(run.size).toBe(places.length);
  }
});

test('claims of what has changed come first on every day', () => {
  for (const day of [0, 1, 2, 20_440]) {
    const suites = orderOf(day, [3, 7]).map(({ suite }) => suite);
    expect(new Set(suites.slice(0, 12))).toEqual(new Set([3, 7]));
  }
});

test('where all run, what needs the machine alone is first, then the suite that takes longest', () => {
  const alone = { alone: true, aheadMs: 60_000 };
  const [long, short] = [
    { alone: false, aheadMs: 600_000 },
    { alone: false, aheadMs: 90_000 },
  ];
  const order = [short, long, alone].toSorted((one, other) => rankOfAll(one) - rankOfAll(other));
  expect(order).toEqual([alone, long, short]);
});

test('no suites that are neighbours by name run side by side, and none is left out', () => {
  const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
  const order = apart(names);
  expect(order.toSorted()).toEqual(names);
  const gaps = order
    .slice(1)
    .map((name, index) => names.indexOf(name) - names.indexOf(order[index] ?? ''));
  expect(gaps).not.toContain(1);
});

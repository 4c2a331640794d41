import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  concatenated,
  countBefore,
  groupedBy,
  indexedBy,
  memberOf,
  sortedBy,
  viewOf,
} from './sequence.ts';

const items = fc.array(
  fc.record({ key: fc.constantFrom(-1, 0, 1, 2.5, 7, Infinity), id: fc.nat() }),
);
const index = fc.integer({ min: -12, max: 12 });
const view = <T>(all: readonly T[]) => viewOf(all.length, (at) => all[at] as T);
const isSmall = ({ key }: { key: number }) => key < 2;

test('a view of a view gives what an array gives', async () => {
  await fc.assert(
    fc.property(items, index, index, (all, from, until) => {
      const [array, lazy] = [all.slice(from, until), view(all).slice(from, until)];
      expect([...lazy]).toEqual(array);
      expect([
        ...lazy
          .filter(isSmall)
          .slice(1)
          .map((one, at) => [one, at]),
      ]).toEqual(
        array
          .filter(isSmall)
          .slice(1)
          .map((one, at) => [one, at]),
      );
      expect(lazy.at(from)).toBe(array.at(from));
      for (const method of [
        'find',
        'findLast',
        'findIndex',
        'findLastIndex',
        'some',
        'every',
      ] as const)
        expect(lazy[method](isSmall)).toBe(array[method](isSmall));
      expect(lazy.reduce((text, { id }) => `${text}${id}`, '')).toBe(
        array.map(({ id }) => id).join(''),
      );
    }),
  );
});

test('sorting, grouping and looking up keep the order of equal items', async () => {
  const keyOf = ({ key }: { key: number }) => key;
  await fc.assert(
    fc.property(items, (all) => {
      const sorted = sortedBy(view(all), keyOf);
      expect([...sorted]).toEqual(all.toSorted((one, other) => one.key - other.key || 0));
      expect(countBefore(sorted, isSmall)).toBe(all.filter(isSmall).length);
      const groups = [...groupedBy(view(all), keyOf)].map(([key, own]) => [key, [...own]]);
      expect(groups).toEqual([...Map.groupBy(all, keyOf)]);
      for (const key of [-2, 0, 2.5, 3, Infinity]) {
        const own = all.filter((one) => one.key === key);
        expect([...indexedBy(view(all), keyOf)(key)]).toEqual(own);
        expect(memberOf(all.map(keyOf))(key)).toBe(own.length > 0);
      }
    }),
  );
});

test('concatenated sequences may be empty', async () => {
  await fc.assert(
    fc.property(fc.array(fc.array(fc.nat(), { maxLength: 3 })), (parts) => {
      expect([...concatenated(parts.map(view))]).toEqual(parts.flat());
    }),
  );
});

import { expect, test } from 'vitest';
import { z } from 'zod';
import { duration } from './duration.ts';
import { originOf, recipe } from './recipe.ts';

interface Further {
  readonly through: () => string;
}

const options = z.strictObject({ count: z.int().exactOptional(), lasts: duration.exactOptional() });

const thing = recipe({
  word: 'a-thing',
  options,
  make: ({ count = 1, through }: z.output<typeof options> & Partial<Further>) => ({
    count,
    by: through?.() ?? 'itself',
  }),
});

const twoThings = recipe({
  word: 'two-things',
  options: z.strictObject({}),
  make: () => thing({ count: 2 }),
});

test('a recipe can be called as a function, or with options from a file', () => {
  expect(thing()).toEqual({ count: 1, by: 'itself' });
  expect(thing.recipe.make(options.parse({ count: 3, lasts: '2s' }))).toEqual(thing({ count: 3 }));
});

test('the options of a built value can be recovered', () => {
  expect(originOf(thing({ count: 3, lasts: 2_000 }))).toEqual({
    word: 'a-thing',
    given: { count: 3, lasts: 2_000 },
  });
  expect(originOf(thing())).toEqual({ word: 'a-thing', given: {} });
});

test('a value that one recipe builds with another belongs to the outer recipe', () => {
  expect(originOf(twoThings())).toEqual({ word: 'two-things', given: {} });
});

test('a copy has no origin, because it may have been modified', () => {
  expect(originOf({ ...thing(), count: 7 })).toHaveProperty('because');
});

test('an option that a file cannot express is named', () => {
  expect(originOf(thing({ through: () => 'a proxy' }))).toEqual({
    because: expect.stringMatching(
      /^a-thing has options that a scenario file cannot express \(.*through/,
    ),
  });
});

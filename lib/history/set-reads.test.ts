import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { elementsIn, joinElements, setReadSchema } from './set-reads.ts';

test('consecutive elements are stored as a range, and a duplicate is listed again', () => {
  expect(joinElements([7, 2, 1, 3, 3, 4, 9.5])).toEqual([[1, 4], [3, 5], 7, 9.5]);
});

test('a stored read has every element as often as the read had it', async () => {
  const element = fc.oneof(
    fc.integer({ min: -3, max: 20 }),
    fc.constantFrom(0.5, 1.5, 2 ** 53 - 1, 2 ** 53),
  );
  await fc.assert(
    fc.property(fc.array(element, { maxLength: 40 }), (all) => {
      const stored = setReadSchema.parse({ elements: joinElements(all) });
      expect(elementsIn(stored)).toEqual(all.toSorted((one, other) => one - other));
    }),
  );
});

// What a read of the data model `set` covers, and how its result is stored.

import { z } from 'zod';

/** The numbers from `from` on that are less than `until`. */
export type ElementRange = readonly [from: number, until: number];

const range = z.tuple([z.int(), z.int()]).refine(([from, until]) => from < until);

/** A plain list is the whole set. */
export const setReadSchema = z.union([
  z.array(z.number()),
  z.object({
    /** The parts of the set that were read. Absent if the whole set was read. */
    within: z.array(range).optional(),
    /** In ascending order. A duplicate is listed again. */
    elements: z.array(z.union([z.number(), range])),
  }),
]);

export type StoredSetRead = z.output<typeof setReadSchema>;

/** Sorts elements, and joins consecutive integers into ranges. */
export function joinElements(elements: readonly number[]): (number | [number, number])[] {
  const sorted = Float64Array.from(elements).sort();
  const joined: (number | [number, number])[] = [];
  for (let at = 0; at < sorted.length;) {
    const from = sorted[at] ?? Number.NaN;
    let count = 1;
    while (Number.isSafeInteger(from + count + 1) && sorted[at + count] === from + count)
      count += 1;
    joined.push(count === 1 ? from : [from, from + count]);
    at += count;
  }
  return joined;
}

/** The elements of a stored read, one by one. */
export function elementsIn(read: StoredSetRead): readonly number[] {
  if (Array.isArray(read)) return read;
  const elements: number[] = [];
  for (const part of read.elements) {
    if (typeof part === 'number') elements.push(part);
    else for (let element = part[0]; element < part[1]; element += 1) elements.push(element);
  }
  return elements;
}

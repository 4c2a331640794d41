import { z } from 'zod';
import { recipe } from '../core/schema/recipe.ts';
import type { Workload } from '../model/scenario/workload.ts';
import { load, loadOptions } from './load.ts';

export const setOptions = loadOptions.extend({
  readEvery: z
    .int()
    .exactOptional()
    .describe(
      'Every nth operation reads the set instead, or parts of it once it has 20,000 elements. With 0, it is read only at the end. Default: 499 for set, 0 for projects.',
    ),
});

/**
 * Adds unique numbers to one set, and occasionally reads it. Every acknowledged number must be in
 * every later read that covers it, and in the set at the end.
 *
 * By default there is one read every 5 s, because a read returns up to 20,000 elements.
 */
export const set = recipe({ word: 'set', options: setOptions, make: adds });

function adds({ readEvery = 499, ...options }: z.output<typeof setOptions>): Workload {
  const reads = (id: number) => readEvery > 0 && id % readEvery === readEvery - 1;
  return load(
    {
      on: 'galera',
      dataModel: 'set',
      operation: (id) => (reads(id) ? { f: 'read', value: null } : { f: 'add', value: id }),
    },
    options,
  );
}

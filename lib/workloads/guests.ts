import { z } from 'zod';
import { recipe } from '../core/recipe.ts';
import type { Workload } from '../core/workload.ts';
import { load, loadOptions } from './load.ts';

/** A server on each compute host, visited twice a second: good when each of them runs on some host. */
export const guests = recipe({
  word: 'guests',
  options: loadOptions.extend({
    disk: z
      .enum(['local', 'volume'])
      .exactOptional()
      .describe(
        'What they boot from: a file on their host if it is not given, or a volume of Cinder.',
      ),
  }),
  make: ({ disk = 'local', ...options }): Workload =>
    load(
      {
        on: 'hypervisor',
        vocabulary: 'guests',
        settings: { disk },
        operation: () => ({ f: 'visit', value: null }),
      },
      { ratePerSecond: 2, lanes: 1, ...options },
    ),
});

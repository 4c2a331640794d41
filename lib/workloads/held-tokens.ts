import { duration } from '../core/duration-schema.ts';
import { recipe } from '../core/recipe.ts';
import type { Workload } from '../core/workload.ts';
import { KEYSTONE_TIMEOUT_MS, load, loadOptions } from './load.ts';

/** Gets a token, and shows one that it got a while ago, as a long upload or a migration does. */
export const heldTokens = recipe({
  word: 'held-tokens',
  options: loadOptions.extend({
    heldFor: duration
      .exactOptional()
      .describe('How old a token is when it is shown: 10 s if it is not given.'),
  }),
  make: ({ heldFor = 10_000, ...options }): Workload =>
    load(
      {
        on: 'keystone',
        vocabulary: 'held-tokens',
        settings: { heldForMs: heldFor },
        operation: () => ({ f: 'show', value: null }),
      },
      { ratePerSecond: 1, lanes: 1, deadlineMs: KEYSTONE_TIMEOUT_MS, ...options },
    ),
});

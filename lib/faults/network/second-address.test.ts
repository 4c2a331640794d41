import { expect, test } from 'vitest';
import { monotonicClock } from '../../core/async/clock.ts';
import type { NetworkObserver } from '../../model/cluster/network.ts';
import { prepareProofsOfCut } from './second-address.ts';

const ALL = ['own', 'second', 'second-to-all'];

test.for([
  ['is proven if nothing passes', ALL, [], [true, true, true]],
  ['is not proven if a second address passes', ALL, ['second'], [true, true, false]],
  ['is not proven if its broadcast passes', ALL, ['second-to-all'], [true, true, false]],
  ['claims nothing about an address that never passed', ['own'], [], [true, true]],
] as const)('a cut %s', async ([, before, after, expected]) => {
  let passing: readonly string[] = before;
  const arrived = new Set<string>();
  const observers = ['a', 'b'].map(
    (name): NetworkObserver => ({
      name,
      address: name,
      hasSecondAddress: true,
      send: async (to, { token, source = 'own' }) => {
        if (name === 'a' && passing.includes(source)) arrived.add(`${to.name} ${token}`);
      },
      heard: async (token) =>
        arrived.delete(`${name} ${token}`)
          ? [{ from: 'a', sequence: 0, sentAt: 0, receivedAt: 0, intact: true }]
          : [],
    }),
  );
  const { prove } = await prepareProofsOfCut([{ from: 'a', to: 'b' }], observers, {
    clock: monotonicClock,
  });
  passing = after;
  expect((await prove()).map(({ holds }) => holds)).toEqual(expected);
});

import { type Clock, monotonicClock } from '../core/async/clock.ts';
import { eventually, type PollResult } from '../core/async/eventually.ts';
import type { Server } from './servers.ts';

/** The final read of one node ends after `withinMs` without progress, and at the latest after `withProgressMs`. */
export const FINAL_READ_LIMITS = { withinMs: 15_000, withProgressMs: 600_000 };

/**
 * Polls until a node has caught up and returns its data. It goes on while the polls report a higher `reached`, such as
 * the position that the node has applied, or the messages read so far. An error counts as a state. It rejects for a node
 * that still lags, because what such a node lacks is not known to be lost.
 *
 * @param poll gets `isLate` after half of `withinMs`. It may then accept the data of a node that will get no more.
 */
export function onceCaughtUp<T>(
  { machine }: Pick<Server, 'machine'>,
  poll: (time: { readonly isLate: boolean }) => Promise<PollResult<T>>,
  clock: Clock = monotonicClock,
): Promise<T> {
  const lateAt = clock.now() + FINAL_READ_LIMITS.withinMs / 2;
  return eventually(`${machine} returns its data`, () => poll({ isLate: clock.now() > lateAt }), {
    ...FINAL_READ_LIMITS,
    clock,
    everyMs: 50,
    slowsToMs: 1_000,
  });
}

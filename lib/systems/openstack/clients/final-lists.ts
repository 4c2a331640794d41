import type { Clock } from '../../../core/async/clock.ts';
import { FINAL_READ_LIMITS } from '../../../protocols/final-read.ts';
import type { Resource, ResourceKind } from '../resources/resource.ts';
import type { User } from './user.ts';

const STILL_FOR_MS = 10_000;
const POLL_EVERY_MS = 2_000;
const SETTLE_WITHIN_MS = FINAL_READ_LIMITS.withProgressMs;

/**
 * Lists all resources through a machine, once none is in progress or the same ones have been in
 * progress for 10 s. All machines share that wait. It starts again when a machine is read a second
 * time, after the restart.
 */
export function finalLists(
  kind: ResourceKind,
  clock: Clock,
): (machine: string, user: User) => Promise<readonly Resource[]> {
  let last = { waiting: '', since: 0, listedBy: new Set<string>() };
  return async (machine, user) => {
    const giveUpAt = clock.now() + SETTLE_WITHIN_MS;
    while (clock.now() < giveUpAt) {
      const things = await kind.list(user);
      const waiting = things
        .flatMap(({ id, state }) => (kind.underWay.includes(state) ? id : []))
        .join();
      if (waiting !== last.waiting || last.listedBy.has(machine)) {
        last = { waiting, since: clock.now(), listedBy: new Set() };
      }
      if (waiting === '' || clock.now() - last.since >= STILL_FOR_MS) {
        last.listedBy.add(machine);
        return things;
      }
      await clock.sleep(POLL_EVERY_MS);
    }
    throw new Error(
      `requests to ${kind.api.name} were still in progress after ${SETTLE_WITHIN_MS / 1_000} s`,
    );
  };
}

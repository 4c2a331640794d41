import type { Clock } from '../../../core/async/clock.ts';
import { FINAL_READ_LIMITS } from '../../final-read.ts';
import { ORDER, type ResourceKind } from '../resources/resource.ts';
import type { User } from './user.ts';

const POLL_EVERY_MS = 2_000;
const SETTLE_WITHIN_MS = FINAL_READ_LIMITS.withProgressMs;

/**
 * Lists the number and the state of each order through a machine, once none is in progress or the same ones have been in
 * progress for `stillForMs`. All machines share that wait. It starts again when a machine is read a second
 * time, after the restart.
 */
export function finalLists(
  kind: ResourceKind,
  clock: Clock,
  stillForMs: number,
): (machine: string, user: User) => Promise<[number, string][]> {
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
      if (waiting === '' || clock.now() - last.since >= stillForMs) {
        last.listedBy.add(machine);
        return things.map(({ name, state }) => [Number(name.slice(ORDER.length)), state]);
      }
      await clock.sleep(POLL_EVERY_MS);
    }
    throw new Error(
      `requests to ${kind.api.name} were still in progress after ${SETTLE_WITHIN_MS / 1_000} s`,
    );
  };
}

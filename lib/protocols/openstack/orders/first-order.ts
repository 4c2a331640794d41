import { monotonicClock as clock } from '../../../core/async/clock.ts';
import { eventually, type PollResult } from '../../../core/async/eventually.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { DONE, type Resource, type ResourceKind } from '../resources/resource.ts';
import type { User } from './user.ts';

/** The first request to a process takes seconds. */
export const FIRST_ORDER_WITHIN_MS = 60_000;

const hint = 'See the logs of that OpenStack project in the folder of this run.';

/**
 * Creates a resource and its prerequisites before the load starts. Throws if that does not
 * complete.
 */
export async function firstOrder(name: string, kind: ResourceKind, user: User): Promise<Resource> {
  try {
    await kind.prepare?.(user);
    const thing = await kind.order(user, name);
    const poll = async (): Promise<PollResult<string>> => {
      const state = await kind.stateOf(user, thing).catch(messageOf);
      return kind.underWay.includes(state) ? { state } : { done: state };
    };
    const state = await eventually(`${name} is done`, poll, {
      clock,
      withinMs: FIRST_ORDER_WITHIN_MS,
      everyMs: 500,
      hint,
    });
    if (state === DONE) return thing;
    throw new Error(state);
  } catch (cause) {
    if (cause instanceof HarnessError) throw cause;
    const text = `${kind.api.name} failed to create ${name} before any fault was injected: ${messageOf(cause)}`;
    throw new HarnessError('NOT_SERVED', text, { hint, cause });
  }
}

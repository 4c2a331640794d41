import { monotonicClock as clock } from '../../core/clock.ts';
import { HarnessError, messageOf } from '../../core/errors.ts';
import { eventually, type Look } from '../../core/eventually.ts';
import type { Host } from '../../core/machine.ts';
import type { Ground } from './ground.ts';
import { DONE, type Kind, type Thing } from './kinds/kind.ts';
import { openUser, type User } from './user.ts';

/** The first work of a process takes seconds. */
const withinMs = 60_000;

const hint = 'See the logs of its project in the folder of this run.';

/** A patient user at the address of all APIs. */
export const firstUser = (machine: Host, { api, logIn }: Ground): User =>
  openUser({ address: api(machine), withinMs, logIn: () => logIn(api(machine), withinMs) });

/** Makes a thing before the load begins, with what it refers to. Rejects where it does not get done. */
export async function firstOrder(name: string, kind: Kind, user: User): Promise<Thing> {
  try {
    await kind.prepare?.(user);
    const thing = await kind.order(user, name);
    const look = async (): Promise<Look<string>> => {
      const state = await kind.stateOf(user, thing).catch(messageOf);
      return kind.underWay.includes(state) ? { state } : { done: state };
    };
    const state = await eventually(`${name} is done`, look, {
      clock,
      withinMs,
      everyMs: 500,
      hint,
    });
    if (state === DONE) return thing;
    throw new Error(state);
  } catch (cause) {
    if (cause instanceof HarnessError) throw cause;
    const words = `${kind.api.name} did not make ${name}, before any blow: ${messageOf(cause)}`;
    throw new HarnessError('NOT_SERVED', words, { hint, cause });
  }
}

import { monotonicClock } from '../../../core/async/clock.ts';
import type { Host } from '../../../core/cluster/machine.ts';
import type { DataModel } from '../../../core/model/system.ts';
import type { Infrastructure } from '../infrastructure.ts';
import type { ResourceKind } from '../resources/resource.ts';
import { finalLists } from './final-lists.ts';
import { firstOrder, firstUser } from './first-order.ts';
import { placeOrder } from './place-order.ts';
import { openUser, type User } from './user.ts';

const PREFIX = 'order-';
const ANSWER_WITHIN_MS = 20_000;

/**
 * The data model `orders`, for one kind of resource. Order 7 creates a resource named `order-7`.
 */
export function openstackOrders(kind: ResourceKind, ground: Infrastructure): DataModel {
  const { api, logIn } = ground;
  const userAt = (address: string, machine: Host, withinMs: number): User =>
    openUser({ address, withinMs, logIn: () => logIn(api(machine), withinMs) });
  const userOf = ([first]: readonly Host[], withinMs: number): User => {
    if (first === undefined) throw new RangeError(`${kind.api.name} runs on no machine`);
    return userAt(api(first), first, withinMs);
  };
  const finalList = finalLists(kind, monotonicClock);
  return {
    prepare: async (machines) => {
      // Warm-up orders, one for each API process. They are not counted.
      for (const machine of machines)
        await firstOrder(`warm-${machine.name}`, kind, firstUser(machine, ground));
    },
    open: (machines, { clock, timeoutMs }) => {
      const user = userOf(machines, timeoutMs);
      return {
        invoke: ({ value }) => placeOrder(`${PREFIX}${value}`, { kind, user, clock, timeoutMs }),
        [Symbol.asyncDispose]: async () => undefined,
      };
    },
    readAll: async (machine) => {
      const things = await finalList(
        machine.name,
        userAt(machine.address, machine, ANSWER_WITHIN_MS),
      );
      return things
        .filter(({ name }) => name.startsWith(PREFIX))
        .map(({ name, state }) => [Number(name.slice(PREFIX.length)), state]);
    },
  };
}

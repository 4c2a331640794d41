import { z } from 'zod';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Machine } from '../../../core/cluster/machine.ts';
import type { Proof } from '../../../core/history/format/fault-events.ts';
import { type FaultSpec, fault } from '../../../core/model/fault.ts';
import { duration } from '../../../core/schema/duration.ts';
import { recipe } from '../../../core/schema/recipe.ts';
import { simultaneously } from '../simultaneously.ts';
import {
  directionsOf,
  observersOf,
  probeConnectivity,
  proofOfConnectivity,
  proofsOfCut,
} from './connectivity.ts';

/** Takes the network interfaces of every machine of the target down for `lasts` ms. */
export const linkDown = recipe({
  word: 'link-down',
  options: z.strictObject({ lasts: duration.describe('How long it lasts.') }),
  make: ({ lasts }): FaultSpec => ({ kind: 'link-down', settings: {}, lastsMs: lasts }),
});

/** Like `ip link set down`. Unlike with `unplug`, the machine's own programs notice at once. */
export const linkDownFault = fault({
  kind: 'link-down',
  builder: linkDown,
  affects: 'machines',
  needs: ['own-network'],
  settings: z.strictObject({}),
  inject: async ({ id, clock, machines, others, clients }) => {
    const observers = observersOf([...machines, ...others], clients);
    const before = await probeConnectivity(observers, clock);
    const instant = await simultaneously(machines, clock, ({ network }, when) =>
      network.impose(id, { kind: 'link-down' }, when),
    );
    const cut = directionsOf(machines, observers);
    return {
      ...instant,
      prove: async () => [
        ...(await allAfterSettled(machines.map((machine) => proofOfLink(machine, 'down')))),
        ...proofsOfCut(cut, before, await probeConnectivity(observers, clock)),
      ],
      proveHealed: async () => [
        await proofOfConnectivity(before, observers, clock),
        ...(await allAfterSettled(machines.map((machine) => proofOfLink(machine, 'up')))),
      ],
    };
  },
  heal: async ({ id, machines }) => {
    await allAfterSettled(machines.map(({ network }) => network.lift(id)));
  },
});

async function proofOfLink({ name, network }: Machine, wanted: 'up' | 'down'): Promise<Proof> {
  const observed = (await network.isLinkUp()) ? 'up' : 'down';
  const claim = `the network interfaces of ${name} are ${wanted}`;
  return { claim, vantage: 'its kernel', observed, holds: observed === wanted };
}

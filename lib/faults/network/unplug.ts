import { z } from 'zod';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { duration } from '../../core/schema/duration.ts';
import { recipe } from '../../core/schema/recipe.ts';
import {
  type ActiveFault,
  type FaultContext,
  type FaultSpec,
  fault,
  type HealContext,
} from '../../model/scenario/fault.ts';
import { simultaneously } from '../simultaneously.ts';
import { directionsOf, observersOf } from './connectivity.ts';
import { prepareProofsOfCut } from './second-address.ts';

/** Pulls the network cable of every machine of the target for `lasts` ms. */
export const unplug = recipe({
  word: 'unplug',
  options: z.strictObject({ lasts: duration.describe('How long it lasts.') }),
  make: ({ lasts }): FaultSpec => ({ kind: 'unplug', settings: {}, lastsMs: lasts }),
});

/** Drops all traffic of a machine, including ARP, without any RST. Its processes keep running. */
export const unplugFault = fault({
  kind: 'unplug',
  builder: unplug,
  affects: 'machines',
  needs: ['network-rules'],
  settings: z.strictObject({}),
  inject: (context) => disconnect(context, 'silence'),
  heal: liftRule,
});

/** Cuts the targets off from all peers and from the clients. */
export async function disconnect(
  { id, clock, machines, others, clients, links }: FaultContext<'network'>,
  kind: 'silence' | 'link-down',
): Promise<ActiveFault> {
  const observers = observersOf([...machines, ...others], clients);
  const proofs = await prepareProofsOfCut(directionsOf(machines, observers), observers, {
    clock,
    links,
  });
  const instant = await simultaneously(machines, clock, ({ network }, when) =>
    network.impose(id, { kind }, when),
  );
  return { ...instant, ...proofs };
}

/** Heals a fault that has imposed one rule on each target. */
export async function liftRule({ id, machines }: HealContext<'network'>): Promise<void> {
  await allAfterSettled(machines.map(({ network }) => network.lift(id)));
}

import { z } from 'zod';
import type { Inventory } from '../project/inventory.ts';

export const newHostsOption = z
  .array(
    z.strictObject({
      name: z.string(),
      host: z.string(),
      user: z.string(),
      port: z.int(),
      groups: z.array(z.string()).readonly(),
      addresses: z.record(z.string(), z.ipv4()),
    }),
  )
  .readonly()
  .exactOptional()
  .describe(
    'Blank machines for the hosts that the step `apply` adds with a revision. The gate sets it for its rehearsal. Default: no such hosts.',
  );

export type NewHost = z.output<typeof newHostsOption>[number];

/** The new hosts come last, so that the others keep the addresses that were chosen for them. */
export function withNewHosts(inventory: Inventory, added: readonly NewHost[]): Inventory {
  const groups = { ...inventory.groups };
  for (const one of added)
    for (const group of one.groups) groups[group] = [...(groups[group] ?? []), one.name];
  return {
    ...inventory,
    groups,
    addresses: [...inventory.addresses, ...added.flatMap((one) => Object.values(one.addresses))],
    hosts: [
      ...inventory.hosts,
      ...added.map(({ groups: _, addresses, ...one }) => ({
        ...one,
        connection: 'ssh',
        variables: addresses,
      })),
    ],
  };
}

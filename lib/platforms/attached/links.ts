import { z } from 'zod';
import { type Agent, runOrThrow } from '../docker/machines/agent.ts';
import type { Link } from '../docker/network/bridge-wiring.ts';
import type { NetworkAddress } from './address-book.ts';

const interfacesSchema = z.array(
  z.object({
    ifname: z.string(),
    address: z.string().optional(),
    /** Present if its other end is in another namespace. */
    link_netnsid: z.number().optional(),
    addr_info: z.array(z.object({ local: z.string().optional() })).default([]),
  }),
);

/** The interfaces that Docker has given to a container, without the bridges and others that it has added itself. */
export async function linksOf(
  agent: Agent,
  places: readonly NetworkAddress[],
): Promise<readonly Link[]> {
  const all = interfacesSchema.parse(
    JSON.parse(await runOrThrow(agent, ['ip', '-json', 'address'])),
  );
  const links = places.flatMap(({ address, mac }) => {
    const found =
      all.find((one) => one.link_netnsid !== undefined && one.address === mac) ??
      all.find((one) => one.addr_info.some(({ local }) => local === address));
    return found === undefined ? [] : [{ device: found.ifname, mac }];
  });
  return [...new Map(links.map((link) => [link.device, link])).values()];
}

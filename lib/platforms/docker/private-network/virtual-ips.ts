import { z } from 'zod';
import type { PlannedInterface, PlannedNetwork } from '../../../core/cluster/network-plan.ts';
import type { Agent } from '../machines/agent.ts';
import { overlaps } from '../network/subnet.ts';

const addressesSchema = z.array(z.object({ device: z.string(), address: z.string() }));

const LINK_LOCAL = /^(169\.254\.|fe80:)/;

/**
 * The addresses that services have added to a network namespace, and that other machines can see. Such an address is
 * on one of its interfaces, or has the subnet of one, as on a macvlan. A bridge such as docker0 has the same address
 * on every machine, and is neither.
 */
export async function virtualIpsAt(
  agent: Pick<Agent, 'order'>,
  interfaces: readonly Pick<PlannedInterface, 'device' | 'address' | 'network'>[],
  networks: readonly Pick<PlannedNetwork, 'name' | 'gateway' | 'prefixLength'>[],
): Promise<readonly string[]> {
  const subnets = networks
    .filter(({ name }) => interfaces.some(({ network }) => network === name))
    .map(({ gateway, prefixLength }) => `${gateway}/${prefixLength}`);
  return addressesSchema
    .parse(await agent.order('addresses'))
    .filter(({ address }) => interfaces.every((own) => own.address !== address))
    .filter(
      ({ device, address }) =>
        subnets.some((subnet) => overlaps(subnet, address)) ||
        (interfaces.some((own) => own.device === device) && !LINK_LOCAL.test(address)),
    )
    .map(({ address }) => address);
}

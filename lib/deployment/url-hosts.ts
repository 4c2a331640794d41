import { isHostIn, subnetsOf } from '../core/cluster/addresses.ts';
import { CLIENTS } from '../core/cluster/network.ts';
import type { NetworkPlan } from '../core/cluster/network-plan.ts';
import type { Server } from '../protocols/servers.ts';

type Names = Readonly<Record<string, string>>;
type Networks = Omit<NetworkPlan, 'reachable'>;

/** Each takes an address of the run's own /24, and a project may mention a whole data centre. */
const MOST_ADDRESSES = 100;

/** The addresses in a project's networks that a URL may mean: those with a name, of its machines, or in its files. */
export function urlAddresses(plan: Networks, names: Names): readonly string[] {
  const subnets = subnetsOf(plan.networks);
  const all = [
    ...hostsIn(plan, names).map(([, address]) => address),
    ...plan.networks.flatMap(({ reserved }) => reserved),
  ];
  return [...new Set(all)]
    .filter((address) => subnets.some((subnet) => isHostIn(subnet, address)))
    .slice(0, MOST_ADDRESSES);
}

/** Maps the host of a URL to the servers that the harness can reach. Empty for a host outside the run. */
export const serversAt =
  (plan: NetworkPlan, names: Names) =>
  (host: string, port: number): readonly Server[] => {
    const named = hostsIn(plan, names).filter(([name]) => name.toLowerCase() === host);
    return plan.reachable
      .filter((address) => address === host || named.some((one) => one[1] === address))
      .map((address) => {
        const { machine = host } =
          plan.namespaces.find(({ interfaces }) =>
            interfaces.some((one) => one.address === address),
          ) ?? {};
        return { machine, id: host, host, address, aliases: [], port };
      });
  };

function hostsIn({ namespaces }: Networks, names: Names): readonly (readonly [string, string])[] {
  const own = namespaces.filter(({ machine }) => machine !== CLIENTS);
  return [
    ...Object.entries(names),
    ...own.flatMap(({ hosts }) => hosts),
    ...own
      .flatMap(({ interfaces }) => interfaces)
      .flatMap((one) => [one.address, ...one.names].map((name) => [name, one.address] as const)),
  ];
}

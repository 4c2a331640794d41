import type Docker from 'dockerode';
import type { MachineBmc, PlannedBmc } from '../../../core/cluster/fencing/bmc.ts';
import type { NetworkPlan } from '../../../core/cluster/network-plan.ts';
import { exec } from '../api/exec.ts';
import { nftRemoval, RULES, type RuleTable } from '../network/nft-rules.ts';
import type { PrivateNetworks } from '../private-network/networks.ts';
import { addToSwitch } from '../private-network/switch.ts';

export interface BmcNetworkOptions {
  readonly docker: Docker;
  readonly plan: NetworkPlan;
  readonly networks: PrivateNetworks;
}

/** Gives the switch the address of a BMC. Its packets end there, like all others that would leave the run. */
export async function plugIn(
  bmc: PlannedBmc,
  options: BmcNetworkOptions,
): Promise<Omit<MachineBmc, 'attach' | 'assertRunning'>> {
  const { host, address, port } = bmc;
  const { networkSwitch, nameServers } = options.networks;
  const { agent } = networkSwitch;
  const tableOf = (id: string): RuleTable => ({
    family: 'inet',
    name: `${RULES}bmc_${address}_${port}_${id}`.replaceAll(/\W/g, '_'),
  });
  const faults = new Set<string>();
  await addToSwitch(agent, [address], options.plan);
  if (host !== address) await nameServers.add([[host, address]]);
  return {
    disconnect: (id) => {
      faults.add(id);
      const table = `inet ${tableOf(id).name}`;
      return agent.nft(
        [
          `add table ${table}`,
          `add chain ${table} input { type filter hook input priority 0; }`,
          `add rule ${table} input ip daddr ${address} udp dport ${port} drop`,
        ].join('; '),
      );
    },
    reconnect: async (id) => {
      await agent.nft(nftRemoval(tableOf(id)));
      faults.delete(id);
    },
    isDisconnected: () => faults.size > 0,
    answers: () => answers(bmc, options),
  };
}

/** The presence ping of RMCP, which needs no login. */
const PING = String.raw`exec 3<> /dev/udp/$0/$1
printf '\x06\x00\xff\x06\x00\x00\x11\xbe\x80\x00\x00\x00' >&3
read -r -t 1 -N 1 <&3`;

/** Rejects if no ping could be sent. A single one may fail, because a boot replaces a namespace. */
async function answers(
  { address, port }: PlannedBmc,
  { docker, networks }: BmcNetworkOptions,
): Promise<boolean> {
  const pings = networks.namespaces.map(({ name }) =>
    exec(docker, docker.getContainer(name), ['bash', '-ec', PING, address, String(port)]),
  );
  return Promise.any(
    pings.map(async (ping) => (await ping).exitCode === 0 || Promise.reject()),
  ).catch(() => Promise.any(pings).then(() => false));
}

import { CLIENTS } from '../../../core/cluster/network.ts';
import type { NetworkPlan } from '../../../core/cluster/network-plan.ts';
import {
  type Addresses,
  ARP_PASSES,
  addressesOf,
  type Chain,
  cutsClientsOff,
  LAST_STAGE,
  MULTICAST,
  oneOf,
  PRIORITY,
  packetsWith,
  type Wiring,
} from '../network/wiring.ts';
import { gatewayMac, linksOf, networkBridge, portOf } from './switch.ts';

/**
 * The wiring of a machine's uplinks. A frame is marked at the port by which it enters a network's
 * bridge, and keeps that mark in the switch, also through a gateway. The clients' frames have none.
 */
export function switchWiring(machine: string, plan: NetworkPlan, addresses: Addresses): Wiring {
  const links = linksOf(plan);
  const machines = [...new Set(links.map((link) => link.machine))];
  const markOf = (name: string): number => 0x6c69_0001 + machines.indexOf(name);
  const gateways = oneOf(
    'ether daddr',
    plan.networks.map((_, index) => gatewayMac(index)),
  );
  const markFrames = (senders: readonly string[]): readonly Chain[] =>
    links
      .filter((link) => senders.includes(link.machine))
      .map((link) => ({
        hook: 'ingress',
        device: link.downlink,
        priority: PRIORITY,
        rules: [`meta mark set ${markOf(link.machine)}`],
      }));
  return {
    floods: true,
    from: (peers) => [
      ...oneOf(
        'meta mark',
        peers
          .filter((name) => name !== CLIENTS && addressesOf([name], addresses).length > 0)
          .map(markOf),
      ),
      ...(peers.includes(CLIENTS) ? oneOf('meta mark !=', machines.map(markOf)) : []),
    ],
    to: (peers) => [
      ...oneOf('ether daddr', macsOf(peers, plan)),
      // A gateway is both the harness and the router to the machines of other networks.
      ...gateways.flatMap((gateway) =>
        packetsWith('daddr', addressesOf(peers, addresses)).map((match) => `${gateway} ${match}`),
      ),
    ],
    chainsFor: (rule) => {
      if (rule.kind === 'identify') return [];
      const peers = rule.kind === 'drop' ? [...rule.from, ...rule.to] : rule.to;
      const marking = markFrames(peers.includes(CLIENTS) ? machines : peers);
      if (!cutsClientsOff(rule)) return marking;
      const spared = [
        `meta mark != ${markOf(machine)} accept`,
        ...(rule.arp === 'passes' ? ARP_PASSES : []),
      ];
      return [...marking, ...dropAtClients(plan, spared), ...hideVirtualMacs(machine, plan)];
    },
  };
}

const macsOf = (owners: readonly string[], { namespaces }: NetworkPlan): readonly string[] =>
  namespaces
    .filter(({ machine }) => owners.includes(machine))
    .flatMap(({ interfaces }) => interfaces.map(({ mac }) => mac));

/** The clients have no rules of their own, so this is their end of a cut. */
const dropAtClients = (plan: NetworkPlan, spared: readonly string[]): readonly Chain[] => [
  ...plan.networks.map(
    ({ name }): Chain => ({
      hook: 'ingress',
      device: networkBridge(plan, name),
      priority: PRIORITY,
      rules: [...spared, 'meta protocol arp drop', `${MULTICAST} drop`],
    }),
  ),
  ...plan.namespaces
    .filter(({ machine }) => machine === CLIENTS)
    .flatMap((planned) =>
      planned.interfaces.map(
        (_, index): Chain => ({
          hook: 'egress',
          device: portOf({ plan, planned }, index),
          priority: PRIORITY,
          rules: [...spared, 'drop'],
        }),
      ),
    ),
];

/** If both sides of a cut use one virtual MAC address, the bridge must learn it on the clients' side. */
function hideVirtualMacs(machine: string, plan: NetworkPlan): readonly Chain[] {
  const own = macsOf([machine], plan);
  return linksOf(plan)
    .filter((link) => link.machine === machine)
    .map(({ uplink }) => ({
      hook: 'egress',
      device: uplink,
      priority: PRIORITY + LAST_STAGE,
      rules: oneOf('ether saddr !=', own).map((match) => `${match} ether saddr set ${own[0]}`),
    }));
}

import { isDeepStrictEqual } from 'node:util';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Machine, MachineParts } from '../../../core/cluster/machine.ts';
import type { NetworkPlan, PlannedNamespace } from '../../../core/cluster/network-plan.ts';
import { firstInstant } from '../../../core/history/instant.ts';
import { sum } from '../../../core/lists.ts';
import {
  type LinkDegrader,
  machineNetwork,
  type RenewableNetwork,
} from '../network/machine-network.ts';
import type { Replacements } from '../network/replacements.ts';
import type { InContainers } from '../network/tcp-connections.ts';
import type { Namespace } from './namespace.ts';
import { countReceived } from './received-bytes.ts';
import type { Switch } from './switch.ts';
import { switchWiring } from './switch-wiring.ts';
import { virtualIpsAt } from './virtual-ips.ts';

export interface ConnectionOptions {
  readonly name: string;
  /** Unique among the machines, for the names of its rules in the switch. */
  readonly number: number;
  readonly namespaces: readonly Namespace[];
  readonly networkSwitch: Switch;
  /** By machine. A replaced machine updates its entry. */
  readonly addresses: Map<string, readonly string[]>;
  /** The addresses from which the harness connects. */
  readonly gateways: readonly string[];
  readonly degrader: LinkDegrader;
  readonly plan: NetworkPlan;
  readonly replacements: Replacements;
  readonly inContainers: InContainers | undefined;
}

/** The members of a machine that its namespaces provide. `replace` renews only those namespaces. */
export type Connection = Pick<MachineParts, 'network' | 'interfaces' | 'identity' | 'replace'> &
  Pick<Machine, 'newAliases' | 'ownAddresses' | 'receivedBytes' | 'virtualIps'> & {
    /** Gives it new namespaces with the same addresses and the same active faults, as a boot does. */
    renew(): Promise<void>;
    /** Puts into effect what the address book now says about a namespace that was like this. */
    follow(was: PlannedNamespace): Promise<void>;
  };

export function connection(options: ConnectionOptions): Connection {
  const { name, namespaces, addresses, gateways, replacements, plan } = options;
  const network = networkOf(options);
  replacements.add(network);
  const newAliases: string[] = [];
  return {
    network,
    interfaces: network,
    newAliases,
    ownAddresses: addresses.get(name) ?? [],
    virtualIps: async () => {
      const all = namespaces.map(({ agent, planned }) =>
        virtualIpsAt(agent, planned.interfaces, plan.networks),
      );
      return (await allAfterSettled(all)).flat();
    },
    receivedBytes: async ({ notFrom = [], ...filter }) => {
      const ignored = notFrom.flatMap((machine) => addresses.get(machine) ?? []);
      const all = await allAfterSettled(
        namespaces.map(({ agent, planned }) =>
          countReceived(agent, {
            ...filter,
            ignored,
            gateways,
            own: planned.interfaces.map((one) => one.address),
          }),
        ),
      );
      const totalOf = (kind: 'own' | 'virtual' | 'loopback') => sum(all, (one) => one[kind]);
      return { own: totalOf('own'), virtual: totalOf('virtual'), loopback: totalOf('loopback') };
    },
    identity: async () => {
      const all = await allAfterSettled(namespaces.map((namespace) => namespace.identity()));
      const [{ id = '', hostname = '' } = {}] = all;
      return { id, hostname, address: all.map((one) => one.address).join(' ') };
    },
    renew: async () => {
      await allAfterSettled(
        namespaces.map((one) => one.replace({ hostname: undefined, address: 'same' })),
      );
      await network.imposeAgain();
    },
    follow: async (was) => {
      for (const one of namespaces.filter(({ planned }) => planned.id === was.id)) {
        const { interfaces, lookupOrder, hostname } = one.planned;
        newAliases.push(hostname, ...interfaces.flatMap(({ names }) => names));
        // The name servers take care of these two. All else is set when a namespace is created.
        if (isDeepStrictEqual(one.planned, { ...was, interfaces, lookupOrder })) continue;
        await one.replace({ hostname: undefined, address: 'same' });
        await network.imposeAgain();
      }
    },
    replace: ({ hostname, address: wanted }) =>
      replacements.replace(network, async () => {
        // Only the first namespace gets the new name, because names must be unique.
        await allAfterSettled(
          namespaces.map((one, index) =>
            one.replace({ hostname: index === 0 ? hostname : undefined, address: wanted }),
          ),
        );
        const own = namespaces.flatMap(({ planned }) =>
          planned.interfaces.map((one) => one.address),
        );
        addresses.set(name, own);
        newAliases.push(...own, ...(hostname === undefined ? [] : [hostname]));
      }),
  };
}

/** Faults between machines act on the uplinks. Resets and interfaces belong to the machine itself. */
function networkOf(options: ConnectionOptions): RenewableNetwork {
  const { name, number, namespaces, networkSwitch, addresses, degrader, plan, inContainers } =
    options;
  const shared = { machine: name, addresses, wiring: switchWiring(name, plan, addresses) };
  const prefix = `m${number}`;
  const uplinks = machineNetwork({
    ...shared,
    degrader,
    agent: networkSwitch.agent,
    devices: networkSwitch.uplinksOf(name),
    tapPrefix: `${prefix}tap`,
  });
  const inside = namespaces.map(({ agent, planned }) =>
    machineNetwork({
      ...shared,
      agent,
      inContainers,
      degrader: 'none',
      devices: planned.interfaces.map(({ device }) => device),
    }),
  );
  const inner = new Set<string>();
  const placesOf = (rule: string) => (inner.has(rule) ? inside : [uplinks]);
  return {
    imposeAgain: async () => {
      await allAfterSettled(inside.map((one) => one.imposeAgain()));
    },
    followPeers: async () => {
      await allAfterSettled([uplinks, ...inside].map((one) => one.followPeers()));
    },
    impose: async (rule, what, when) => {
      if (['reset', 'reset-peers', 'link-down'].includes(what.kind)) inner.add(rule);
      return firstInstant(
        await allAfterSettled(
          placesOf(rule).map((one) => one.impose(`${prefix}_${rule}`, what, when)),
        ),
      );
    },
    lift: async (rule) => {
      return firstInstant(
        await allAfterSettled(placesOf(rule).map((one) => one.lift(`${prefix}_${rule}`))),
      );
    },
    hasRule: async (rule) =>
      (
        await allAfterSettled(placesOf(rule).map((one) => one.hasRule(`${prefix}_${rule}`)))
      ).includes(true),
    connectionsWith: async (peers) =>
      (await allAfterSettled(inside.map((one) => one.connectionsWith(peers)))).flat(),
    allConnections: async () =>
      (await allAfterSettled(inside.map((one) => one.allConnections()))).flat(),
    isLinkUp: async () =>
      (await allAfterSettled(inside.map((one) => one.isLinkUp()))).includes(true),
    longestDelayMs: uplinks.longestDelayMs,
  };
}

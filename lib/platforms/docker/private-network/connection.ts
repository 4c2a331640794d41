import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Machine, MachineParts } from '../../../core/cluster/machine.ts';
import type {
  MachineInterfaces,
  MachineNetwork,
  NetworkRule,
} from '../../../core/cluster/network.ts';
import { firstInstant } from '../../../core/history/instant.ts';
import { sum } from '../../../core/lists.ts';
import { type LinkDegrader, machineNetwork } from '../network/machine-network.ts';
import type { Namespace } from './namespace.ts';
import { countReceived } from './received-bytes.ts';
import type { Switch } from './switch.ts';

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
}

/** The members of a machine that its namespaces provide. `replace` renews only those namespaces. */
export type Connection = Pick<MachineParts, 'network' | 'interfaces' | 'identity' | 'replace'> &
  Pick<Machine, 'newAliases' | 'receivedBytes'> & {
    /** Gives it new namespaces with the same addresses and the same active faults, as a boot does. */
    renew(): Promise<void>;
  };

export function connection(options: ConnectionOptions): Connection {
  const { name, namespaces, addresses, gateways } = options;
  const { imposeAgain, ...network } = networkOf(options);
  const newAliases: string[] = [];
  return {
    network,
    interfaces: network,
    newAliases,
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
      const totalOf = (kind: 'own' | 'virtual') => sum(all, (one) => one[kind]);
      return { own: totalOf('own'), virtual: totalOf('virtual') };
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
      await imposeAgain();
    },
    replace: async ({ hostname, address: wanted }) => {
      // Only the first namespace gets the new name, because names must be unique.
      await allAfterSettled(
        namespaces.map((one, index) =>
          one.replace({ hostname: index === 0 ? hostname : undefined, address: wanted }),
        ),
      );
      const own = namespaces.flatMap(({ planned }) => planned.interfaces.map((one) => one.address));
      addresses.set(name, own);
      newAliases.push(...own, ...(hostname === undefined ? [] : [hostname]));
    },
  };
}

/** Faults between machines act on the uplinks. Resets and interfaces belong to the machine itself. */
function networkOf(
  options: ConnectionOptions,
): MachineNetwork & MachineInterfaces & { imposeAgain(): Promise<void> } {
  const { name, number, namespaces, networkSwitch, addresses, degrader } = options;
  const shared = { machine: name, addresses };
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
      degrader: 'none',
      devices: planned.interfaces.map(({ device }) => device),
    }),
  );
  const inner = new Set<string>();
  const active = new Map<string, NetworkRule>();
  const placesOf = (rule: string) => (inner.has(rule) ? inside : [uplinks]);
  return {
    imposeAgain: async () => {
      for (const [rule, what] of active)
        await allAfterSettled(inside.map((one) => one.impose(`${prefix}_${rule}`, what)));
    },
    impose: async (rule, what, when) => {
      if (['reset', 'reset-peers', 'link-down'].includes(what.kind)) inner.add(rule);
      if (inner.has(rule)) active.set(rule, what);
      return firstInstant(
        await allAfterSettled(
          placesOf(rule).map((one) => one.impose(`${prefix}_${rule}`, what, when)),
        ),
      );
    },
    lift: async (rule) => {
      active.delete(rule);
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
    isLinkUp: async () =>
      (await allAfterSettled(inside.map((one) => one.isLinkUp()))).includes(true),
    longestDelayMs: uplinks.longestDelayMs,
  };
}

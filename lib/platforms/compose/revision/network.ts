import { isDeepStrictEqual } from 'node:util';
import { macOf } from '../../../core/cluster/addresses.ts';
import type { PlannedInterface, PlannedNamespace } from '../../../core/cluster/network-plan.ts';
import type { PlannedContainer } from '../../../core/deployment/plan.ts';
import { addressBook } from '../../docker/private-network/address-book.ts';
import { planNamespaces } from '../project/namespaces.ts';
import type { ComposePlan } from '../project/plan.ts';
import { NotApplicable } from './refusal.ts';

/**
 * The namespaces of a revision in a run: its own names, on the run's networks and addresses.
 *
 * @throws NotApplicable if a container of the run would need other cables or addresses
 */
export function placeNamespaces(
  run: ComposePlan,
  revision: ComposePlan,
  places: ReadonlyMap<PlannedContainer, PlannedContainer>,
): readonly PlannedNamespace[] {
  const { project, containers, placement } = revision;
  const networkOf = networksIn(run, revision);
  const fixed = fixedAddressesOf(revision);
  const book = addressBook({ ...run, reachable: [...run.reachable, ...fixed] });
  const used = run.namespaces.flatMap(({ interfaces }) => interfaces.map((one) => one.address));
  return planNamespaces(project, containers, placement.machines).namespaces.flatMap((wanted) => {
    const [, at] = [...places].find(([one]) => one.namespace === wanted.id) ?? [];
    if (at === undefined) return [];
    const old = run.namespaces.find(({ id }) => id === at.namespace)?.interfaces;
    const own = wanted.interfaces.map((one) => ({ ...one, network: networkOf(one.network) }));
    if (old !== undefined && !isDeepStrictEqual(networksOf(old), networksOf(own)))
      throw new NotApplicable(`it changes the networks of ${at.service}`);
    const addresses = new Map<string, string>();
    const interfaces = own.map((one): PlannedInterface => {
      const kept = old?.find(({ network }) => network === one.network);
      const isFixed = fixed.includes(one.address);
      if (isFixed && (kept ? kept.address !== one.address : used.includes(one.address)))
        throw new NotApplicable(`it moves the address ${one.address} to ${at.service}`);
      const address = kept?.address ?? (isFixed ? one.address : book.unusedIn(one.network));
      addresses.set(one.address, address);
      return { ...one, address, mac: macOf(address), ...kept, names: one.names };
    });
    return {
      ...wanted,
      id: at.namespace,
      machine: at.machine,
      interfaces,
      lookupOrder: wanted.lookupOrder.map(networkOf),
      hosts: wanted.hosts.map(([name, to]) => [name, addresses.get(to) ?? to] as const),
    };
  });
}

const networksOf = (all: readonly PlannedInterface[]): ReadonlySet<string> =>
  new Set(all.map(({ network }) => network));

/** The run's network for each of the revision. A new name in place of an old one is the same network. */
function networksIn(run: ComposePlan, revision: ComposePlan): (name: string) => string {
  const gone = run.networks.filter(
    ({ name }) => !revision.networks.some((one) => one.name === name),
  );
  const rangesOf = ({ project }: ComposePlan, name: string): unknown =>
    project.networks[name]?.ipam?.config ?? [];
  const names = new Map(
    revision.networks.map(({ name, mtu }) => {
      const old = run.networks.find((one) => one.name === name) ?? gone.shift();
      if (old === undefined) throw new NotApplicable(`it adds the network ${name}`);
      if (old.mtu !== mtu || !isDeepStrictEqual(rangesOf(run, old.name), rangesOf(revision, name)))
        throw new NotApplicable(`it changes the addresses or the MTU of the network ${name}`);
      return [name, old.name];
    }),
  );
  return (name) => names.get(name) ?? name;
}

const fixedAddressesOf = ({ project, placement }: ComposePlan): readonly string[] => [
  ...Object.values(project.services)
    .flatMap(({ networks = {} }) => Object.values(networks))
    .flatMap((one) => one?.ipv4_address ?? []),
  ...Object.values(placement.machines).flatMap(({ address }) => address?.split('/', 1) ?? []),
];

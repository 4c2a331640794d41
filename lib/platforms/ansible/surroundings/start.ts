import { isIPv4 } from 'node:net';
import type { NetworkPlan } from '../../../core/cluster/network-plan.ts';
import { distinct } from '../../../core/lists.ts';
import type { Building } from '../../docker/docker-platform.ts';
import type { PrivateNetworks } from '../../docker/private-network/networks.ts';
import { addToSwitch, bridgeTo } from '../../docker/private-network/switch.ts';
import type { AnsiblePlan, Provisioner } from '../plan.ts';
import { hostImages } from './host-images.ts';
import { type PlacedRegistry, startRegistry } from './registry.ts';
import { PROXY_RESOLVER, registriesOf, type Source, STAND_INS, sourceOf } from './sources.ts';

export type SurroundingSettings = Pick<Provisioner, 'names' | 'containerImages' | 'packageSources'>;

export interface Offered {
  /** The addresses that must never lead out of the run. */
  readonly own: readonly string[];
  /** The listed package sources, without those addresses. */
  readonly sources: readonly Source[];
  readonly registries: readonly PlacedRegistry[];
  /** By the name of a registry. */
  readonly certificates: Readonly<Record<string, string>>;
}

/**
 * What the machines expect of their data centre: DNS and registries. Both last for the whole run,
 * because a unit may pull its image at each start. Neither leads out of the run.
 */
export interface Surroundings {
  /** Adds those of another revision, before its rollout. */
  offer(settings: SurroundingSettings): Promise<Offered>;
}

interface Options extends Building {
  readonly plan: AnsiblePlan;
  readonly networks: PrivateNetworks;
}

export async function startSurroundings(
  options: Options,
  cleanUp: AsyncDisposableStack,
): Promise<Surroundings> {
  const { docker, plan, networks } = options;
  const { agent, container } = networks.networkSwitch;
  let patterns: readonly string[] = [];
  let certificates: Offered['certificates'] = {};
  let serving = new AsyncDisposableStack();
  cleanUp.defer(() => serving.disposeAsync());
  const offer: Surroundings['offer'] = async ({ names, containerImages, packageSources }) => {
    const wanted = distinct([...patterns, ...containerImages]);
    const registries = placeRegistries(wanted);
    const own = [...plan.own.addresses, ...Object.values(names)];
    const sources = packageSources.map(sourceOf).filter(({ host }) => !own.includes(host));
    const near = sources.map(({ host }) => host).filter((one) => bridgeTo(one, plan));
    await addToSwitch(agent, [...near, ...registries.map(({ address }) => address)], plan);
    await networks.nameServers.add([
      ...Object.entries(names),
      ...registries
        .filter(({ host }) => !isIPv4(host))
        .map((one) => [one.host, one.address] as const),
    ]);
    if (wanted.length > patterns.length) {
      const images = [...(await hostImages(docker, wanted)).keys()];
      await serving.disposeAsync();
      serving = new AsyncDisposableStack();
      const registry = { ...options, networkOf: container.id, registries, images };
      certificates = await startRegistry(registry, serving);
      patterns = wanted;
    }
    return { own, sources, registries, certificates };
  };
  const resolver = plan.namespaces.find((one) => one.sharesResolver)?.interfaces[0]?.address;
  if (resolver !== undefined) await agent.nft(lookupsTo(resolver, plan));
  await offer(plan.provisioner);
  return { offer };
}

/** The package proxy takes its stand-in addresses from the other end. */
function placeRegistries(patterns: readonly string[]): readonly PlacedRegistry[] {
  const all = registriesOf(patterns);
  return all.map((one) => ({
    ...one,
    address: isIPv4(one.host)
      ? one.host
      : `${STAND_INS}.${253 - all.findIndex(({ host }) => host === one.host)}`,
  }));
}

/** Docker gives a container on its bridge a public name server, because that of the machine is on the loopback device. */
function lookupsTo(resolver: string, { networks }: NetworkPlan): string {
  const own = [PROXY_RESOLVER, ...networks.map((one) => `${one.gateway}/${one.prefixLength}`)];
  const lookups = 'meta l4proto { tcp, udp } th dport 53';
  return [
    'add table ip names',
    'add chain ip names before { type nat hook prerouting priority -120; }',
    'add chain ip names after { type nat hook postrouting priority 90; }',
    ...own.map((one) => `add rule ip names before ip daddr ${one} return`),
    `add rule ip names before iifname "net*" ${lookups} dnat to ${resolver}`,
    `add rule ip names after ip daddr ${resolver} ${lookups} masquerade`,
  ].join('; ');
}

import { isIPv4 } from 'node:net';
import { UsageError } from '../../../core/errors/errors.ts';
import { distinct } from '../../../core/lists.ts';
import { shortList } from '../../../core/text/wording.ts';
import { isHostIn, isUnicast, subnetsOf } from '../../../model/cluster/addresses.ts';
import { CLIENTS } from '../../../model/cluster/network.ts';
import type { NetworkPlan } from '../../../model/cluster/network-plan.ts';
import type { OwnHosts } from '../plan.ts';
import type { InventoryHost } from '../project/inventory.ts';
import { virtualIpsOf } from '../project/network.ts';
import { registriesOf, sourceOf } from './sources.ts';
import type { SurroundingSettings } from './start.ts';

type Network = Pick<NetworkPlan, 'networks' | 'namespaces'>;

/**
 * Checks that the settings keep the deployment and its sources apart.
 *
 * @throws UsageError if a name leads out of the run, or a registry is a part of the deployment
 */
export function checkSurroundings(
  { names, packageSources, containerImages }: SurroundingSettings,
  hosts: readonly InventoryHost[],
  network: Network,
): { readonly own: OwnHosts; readonly notes: readonly string[] } {
  const interfaces = network.namespaces.flatMap((one) =>
    one.machine === CLIENTS ? [] : one.interfaces,
  );
  const hostNames = interfaces.flatMap((one) => one.names.map((name) => name.toLowerCase()));
  const isInside = (address: string): boolean =>
    subnetsOf(network.networks).some((subnet) => isHostIn(subnet, address));
  for (const [name, address] of Object.entries(names)) {
    if (!NAME.test(name) || isIPv4(name) || hostNames.includes(name.toLowerCase()))
      throw new UsageError(`names: expected a DNS name that no host has, found '${name}'`, {
        hint: 'Write { api.example.com: 10.0.0.100 }. The names of hosts need no entry.',
      });
    if (!isInside(address))
      throw new UsageError(
        `names: expected an IPv4 address in the networks of the machines for ${name}, found '${address}'`,
        { hint: 'Give its subnet in `networks`.' },
      );
  }
  const virtualIps = distinct([
    ...virtualIpsOf(hosts, (path) => !OF_SOURCE.test(path)).filter(isInside),
    ...Object.values(names),
  ]);
  const addresses = distinct([...interfaces.map(({ address }) => address), ...virtualIps]);
  const own = [...addresses, ...hostNames, ...Object.keys(names).map((one) => one.toLowerCase())];
  const sources = packageSources.map(sourceOf);
  for (const { name, host, ports } of registriesOf(containerImages)) {
    if (own.includes(host) || host === 'localhost' || (isIPv4(host) && !isUnicast(host)))
      throw new UsageError(
        `containerImages: expected a registry outside the deployment, found ${name}`,
        {
          hint: 'Give the registry another name in your variables, and tag the images with that name.',
        },
      );
    if (sources.some((one) => one.host === host && one.ports.some((port) => ports.includes(port))))
      throw new UsageError(`expected ${name} in containerImages or in packageSources, found both`, {
        hint: "All images of a registry come from this host's Docker, or all from the registry.",
      });
  }
  return {
    own: { addresses, virtualIps, likelyNames: likelyNames(hosts) },
    notes: sources
      .filter(({ host }) => own.includes(host))
      .map(
        ({ host }) =>
          `The package source ${host} is a part of the deployment, so it leads only to the run's machines`,
      ),
  };
}

const NAME = /^\w[\w-]{0,62}(\.[\w-]{1,63})*$/;
const OF_SOURCE = /registry|mirror|repo/i;

const likelyNames = (hosts: readonly InventoryHost[]): readonly string[] =>
  distinct(
    hosts
      .flatMap(({ variables }) => Object.entries(variables))
      .filter(([path]) => /fqdn|(^|[._])vips?([._]|$)/i.test(path) && !OF_SOURCE.test(path))
      .map(([, value]) => value.toLowerCase())
      .filter((value) => NAME.test(value)),
  );

interface Refused {
  readonly host: string;
  /** Set if it is known to be a part of the deployment: the addresses that it may have. */
  readonly own?: readonly string[] | undefined;
}

/**
 * What to do about hosts that the machines could not reach. Any of them may be the deployment's own
 * API, which is production. So this never proposes an entry for `packageSources`.
 */
export function remedyForRefused(refused: readonly Refused[]): string {
  const named = refused.filter(({ host }) => !isIPv4(nameOf(host)));
  const known = named.find(({ own }) => own !== undefined);
  if (known?.own !== undefined) {
    const [name, own] = [nameOf(known.host), known.own];
    const choice = own.length > 1 ? ` The virtual IPs are ${shortList(own)}.` : '';
    return `${name} seems to be a name of this deployment. Give its address with \`names: { ${name}: ${own.length === 1 ? own[0] : 'ADDRESS'} }\` (for init: --set).${choice}`;
  }
  const inside =
    named.length > 0
      ? 'a name of this deployment, such as that of a virtual IP, needs its address in `names`'
      : 'an address of this deployment needs its subnet in `networks`';
  return `If that is the cause: ${inside}. Only a server of packages or downloads belongs in \`packageSources\`, never a production system (for init: --set).`;
}

const nameOf = (host: string): string => host.replace(/:.*/, '');

/** What to do if the error is that of Docker or Podman about an image that it cannot get. */
export function remedyForPull(error: string): string | undefined {
  const missing = /([\w.:/@-]+) is not among the containerImages/.exec(error)?.[1];
  if (missing?.includes('@'))
    return "This host's Docker does not keep the manifest of a digest. Name the image by its tag in your variables.";
  if (missing !== undefined)
    return `Run \`docker pull ${missing}\` on this host, and check that \`containerImages\` matches it.`;
  const registry = /\b(?:Get|Head) \\*"https?:\/\/([\w.:-]+)\/v2\/[^"]*": dial tcp/.exec(
    error,
  )?.[1];
  if (registry === undefined) return undefined;
  const pattern = registry === 'registry-1.docker.io' ? 'IMAGE' : `'${registry}/*'`;
  return `Unless your playbook installs that registry, pull the images on this host, and add \`containerImages: [${pattern}]\` (for init: --set). See docs/reference/ansible-provisioning.md#container-images.`;
}

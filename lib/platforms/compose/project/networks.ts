import { UsageError } from '../../../core/errors/errors.ts';
import {
  HARNESS_RANGE,
  isHostIn,
  overlap,
  parseSubnet,
  type Subnet,
  sizeOf,
  toAddress,
} from '../../../model/cluster/addresses.ts';
import type { PlannedNetwork } from '../../../model/cluster/network-plan.ts';
import type { MachineOptions } from './placement.ts';
import type { Project } from './project.ts';

/** The network between the machines themselves, for host networking. No Compose network has this name. */
export const MACHINES_NETWORK = ':machines';

/** The network of `network_mode: bridge`. */
export const DEFAULT_BRIDGE = ':bridge';

/** A network that hands out its free addresses. */
export interface AddressPool extends PlannedNetwork {
  readonly subnet: Subnet;
  next(): string;
}

interface Wanted {
  readonly subnet: Subnet | undefined;
  readonly gateway?: string | undefined;
  readonly range?: Subnet | undefined;
  /** Addresses that the user has assigned. */
  readonly fixed: readonly string[];
  readonly reserved?: readonly string[];
  readonly mtu?: number;
}

const MTU_OPTION = 'com.docker.network.driver.mtu';
const USUAL_MTU = 1_500;

/**
 * The networks with these names. One without a subnet gets a private one, as from Docker. It need not
 * be free on this host, because the host has no route to it.
 */
export function addressPools(
  names: readonly string[],
  project: Project,
  machines: Readonly<Record<string, MachineOptions>>,
): ReadonlyMap<string, AddressPool> {
  const wanted = names.map(
    (name) =>
      [name, name === MACHINES_NETWORK ? ofMachines(machines) : ofProject(name, project)] as const,
  );
  const taken: Subnet[] = [HARNESS_RANGE];
  for (const [name, { subnet }] of wanted) {
    if (subnet === undefined) continue;
    if (taken.some((other) => overlap(subnet, other))) {
      throw networkError(
        `expected a subnet for ${inWords(name)} that overlaps no other and not 198.18.0.0/15`,
      );
    }
    taken.push(subnet);
  }
  return new Map(
    wanted.map(([name, one]) => [name, poolOf(name, one.subnet ?? takeFree(taken), one)]),
  );
}

/** The settings of a project's networks that a run does not apply, each with its network or service. */
export function ignoredNetworkSettings({ networks, services }: Project): readonly string[] {
  return [
    ...Object.entries(networks).flatMap(
      ([name, { driver_opts: options = {}, enable_ipv6: hasIpv6 }]) =>
        [...Object.keys(options), ...(hasIpv6 === true ? ['enable_ipv6'] : [])]
          .filter((key) => key !== MTU_OPTION)
          .map((key) => `${key} of ${inWords(name)}`),
    ),
    ...Object.entries(services).flatMap(([name, { networks: own = {} }]) =>
      ['driver_opts', 'link_local_ips']
        .filter((key) => Object.values(own).some((one) => one?.[key] !== undefined))
        .map((key) => `${key} of ${name}`),
    ),
  ];
}

function ofProject(name: string, { networks, services }: Project): Wanted {
  const attachments = Object.values(services).map((service) => service.networks?.[name] ?? {});
  if (attachments.some(({ ipv6_address: address }) => address !== undefined)) {
    throw networkError(`expected only IPv4 addresses in ${inWords(name)}, found ipv6_address`);
  }
  const config = networks[name]?.ipam?.config?.find(({ subnet }) => subnet?.includes('.'));
  const fixed = attachments.flatMap(({ ipv4_address: address }) => address ?? []);
  // No file has the subnet of an external network, so derive it from the fixed addresses. In any other network, Docker
  // refuses fixed addresses without a subnet.
  const around = (networks[name]?.['external'] ? [24, 16, 8] : [])
    .flatMap((length) => parseSubnet(`${fixed[0]}/${length}`) ?? [])
    .find((subnet) => fixed.every((address) => isHostIn(subnet, address)));
  return {
    subnet: config?.subnet === undefined ? around : subnetOf(config.subnet),
    gateway: config?.gateway,
    range: parseSubnet(config?.ip_range ?? ''),
    fixed,
    reserved: Object.values(config?.aux_addresses ?? {}),
    mtu: mtuOf(name, networks[name]?.driver_opts?.[MTU_OPTION]),
  };
}

function mtuOf(network: string, text = '0'): number {
  const mtu = Number(text) || USUAL_MTU;
  if (/^\d+$/.test(text) && mtu >= 68 && mtu <= 65_535) return mtu;
  throw networkError(`expected an MTU from 68 to 65535 for ${inWords(network)}, found '${text}'`);
}

function ofMachines(machines: Readonly<Record<string, MachineOptions>>): Wanted {
  const addresses = Object.values(machines).flatMap(({ address }) => address ?? []);
  const [first] = addresses;
  return {
    subnet: first === undefined ? undefined : subnetOf(first),
    fixed: addresses.map((address) => address.split('/')[0] ?? ''),
  };
}

function subnetOf(text: string): Subnet {
  const subnet = parseSubnet(text);
  if (subnet !== undefined) return subnet;
  throw networkError(
    `expected an IPv4 address with a prefix length from 8 to 30, such as 10.0.0.11/24, found '${text}'`,
  );
}

/** The /16 subnets from 172.18.0.0 on, and then the /24 subnets of 192.168.0.0/16. */
function takeFree(taken: Subnet[]): Subnet {
  const free = [
    ...Array.from({ length: 14 }, (_, index) => subnetOf(`172.${18 + index}.0.0/16`)),
    ...Array.from({ length: 256 }, (_, index) => subnetOf(`192.168.${index}.0/24`)),
  ].find((one) => !taken.some((other) => overlap(one, other)));
  if (free === undefined)
    throw networkError('expected a free private subnet for each network, found none');
  taken.push(free);
  return free;
}

function poolOf(
  name: string,
  subnet: Subnet,
  { fixed, range = subnet, gateway, reserved = [], mtu = USUAL_MTU }: Wanted,
): AddressPool {
  const given = [...fixed, ...(gateway === undefined ? [] : [gateway])];
  const wrong = given.find(
    (address, index) => !isHostIn(subnet, address) || given.indexOf(address) !== index,
  );
  if (wrong !== undefined) {
    throw networkError(
      `expected unique addresses in ${toAddress(subnet.first)}/${subnet.prefixLength} for ${inWords(name)}, found ${wrong}`,
    );
  }
  const used = new Set([...given, ...reserved]);
  const next = (): string => {
    for (let offset = 0; offset < sizeOf(range); offset += 1) {
      const address = toAddress(range.first + offset);
      if (used.has(address) || !isHostIn(subnet, address)) continue;
      used.add(address);
      return address;
    }
    throw networkError(`expected an address for each container in ${inWords(name)}, found too few`);
  };
  return {
    name,
    subnet,
    prefixLength: subnet.prefixLength,
    gateway: gateway ?? next(),
    reserved,
    mtu,
    next,
  };
}

const inWords = (name: string): string =>
  name === MACHINES_NETWORK ? 'the machines' : `the network ${name}`;

const networkError = (message: string): UsageError =>
  new UsageError(message, {
    hint: 'docs/reference/compose.md#networks describes the networks of a run.',
  });

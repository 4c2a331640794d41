import { isIPv4 } from 'node:net';
import { UsageError } from '../../../core/errors/errors.ts';
import {
  HARNESS_RANGE,
  isHostIn,
  isUnicast,
  macOf,
  overlap,
  parseSubnet,
  type Subnet,
  sizeOf,
  toAddress,
} from '../../../model/cluster/addresses.ts';
import { CLIENTS } from '../../../model/cluster/network.ts';
import type {
  NetworkPlan,
  PlannedInterface,
  PlannedNamespace,
} from '../../../model/cluster/network-plan.ts';
import { CONTROLLER } from '../plan.ts';
import { registriesOf, sourceOf } from '../surroundings/sources.ts';
import type { Inventory, InventoryHost } from './inventory.ts';
import type { ProjectOptions } from './options.ts';

type NetworkOptions = Pick<
  ProjectOptions,
  'networks' | 'names' | 'packageSources' | 'containerImages'
>;

/** The offsets in a subnet from which free addresses are searched. */
const FIRST = { helper: 1, host: 11 };

/** Gives each host its address and its names. Nothing else gets an address that the project mentions. */
export function planNetwork(
  { hosts, addresses: inFiles }: Pick<Inventory, 'hosts' | 'addresses'>,
  options: NetworkOptions = {},
  clients: readonly string[] = [],
): Omit<NetworkPlan, 'reachable'> {
  const subnets = subnetsFor(hosts, options.networks ?? {}, Object.values(options.names ?? {}));
  const addresses = [...new Set([...inFiles, ...mentionedIn(options)])];
  const taken = new Set([...addresses, ...hosts.map(({ host }) => host)]);
  const freeIn = (subnet: MachineSubnet, from: number): string => {
    for (let step = 0; step < sizeOf(subnet); step += 1) {
      const address = toAddress(subnet.first + ((from + step) % sizeOf(subnet)));
      if (isHostIn(subnet, address) && !taken.has(address) && taken.add(address)) return address;
    }
    throw networkError(`expected a free address in ${subnet.name}, found none`);
  };
  const usual = subnets.find((one) => hosts.some(({ host }) => isHostIn(one, host))) ?? subnets[0];
  const homeOf = ({ host }: InventoryHost) => subnets.find((one) => isHostIn(one, host)) ?? usual;
  const further = subnets.filter((one) => hosts.every((host) => homeOf(host) !== one));
  const common = {
    lookupOrder: subnets.map(({ name }) => name),
    dnsOptions: [],
    sysctls: {},
  };
  const machines = hosts.map((host): PlannedNamespace => {
    const home = homeOf(host);
    if (home === undefined) throw new RangeError('there is no subnet');
    const address = isIPv4(host.host) ? host.host : freeIn(home, FIRST.host);
    const [hostname = '', ...domain] = fullNameOf(host).split('.');
    const interfaces = [
      interfaceIn(home, address, dnsNames(host, hosts)),
      ...further.map((one) =>
        interfaceIn(one, ownAddressIn(one, host, hosts) ?? freeIn(one, FIRST.host)),
      ),
    ];
    if (new Set(interfaces.map(({ device }) => device)).size < interfaces.length)
      throw networkError(`expected another interface for each of the networks of ${host.name}`);
    return {
      ...common,
      id: host.name,
      machine: host.name,
      hostname,
      domainname: domain.join('.') || undefined,
      dnsSearch: domain.length > 0 ? [domain.join('.')] : [],
      interfaces,
      hosts: [...new Set([fullNameOf(host), hostname])].map((name) => [name, address]),
    };
  });
  const networks = subnets.map((subnet) => ({
    name: subnet.name,
    prefixLength: subnet.prefixLength,
    gateway: freeIn(subnet, FIRST.helper),
    reserved: addresses.filter((address) => isHostIn(subnet, address)),
    mtu: 1_500,
  }));
  const helpers = [CONTROLLER, ...clients].map(
    (id): PlannedNamespace => ({
      ...common,
      id,
      machine: CLIENTS,
      hostname: id.replace('.', '-'),
      domainname: undefined,
      dnsSearch: [],
      interfaces: subnets.map((subnet, index) =>
        interfaceIn({ ...subnet, device: `eth${index}` }, freeIn(subnet, FIRST.helper)),
      ),
      hosts: [[id.replace('.', '-'), '127.0.1.1']],
      ...(id === CONTROLLER && { sharesResolver: true }),
    }),
  );
  return { networks, namespaces: [...machines, ...helpers] };
}

const mentionedIn = ({
  names = {},
  packageSources = [],
  containerImages = [],
}: NetworkOptions): readonly string[] => [
  ...Object.values(names),
  ...[...packageSources.map(sourceOf), ...registriesOf(containerImages)].map(({ host }) => host),
];

const interfaceIn = (
  { name, device }: MachineSubnet,
  address: string,
  names: readonly string[] = [],
): PlannedInterface => ({ device, network: name, address, mac: macOf(address), names });

/** A valid host name, with its domain. */
const fullNameOf = ({ name }: InventoryHost): string =>
  isIPv4(name) ? `host-${name.replaceAll('.', '-')}` : name.replaceAll('_', '-');

/** The DNS names of a host. A name that is derived from the inventory is dropped if another host has it too. */
function dnsNames(host: InventoryHost, all: readonly InventoryHost[]): readonly string[] {
  const namesOf = (one: InventoryHost) => [
    fullNameOf(one),
    fullNameOf(one).replace(/\..*/, ''),
    one.name,
    one.host,
  ];
  const ofOthers = all.filter((one) => one !== host).flatMap(namesOf);
  return [...new Set(namesOf(host))].filter(
    (name) => !isIPv4(name) && (name === host.host || !ofOthers.includes(name)),
  );
}

/** The value of the first variable that gives each host another address in a subnet. */
function ownAddressIn(
  subnet: MachineSubnet,
  host: InventoryHost,
  all: readonly InventoryHost[],
): string | undefined {
  const pairs = all.flatMap(addressVariables);
  return addressVariables(host).find(
    ([path, address]) =>
      isHostIn(subnet, address) &&
      !/peer|partner|vip|virtual|gateway|bmc|ipmi/i.test(path) &&
      pairs.filter((one) => one[0] === path && one[1] === address).length === 1,
  )?.[1];
}

interface MachineSubnet extends Subnet {
  /** Such as `10.0.0.0/24`. */
  readonly name: string;
  readonly device: string;
}

/** For an inventory without any address. */
const USUAL_ADDRESS = '10.77.0.11';

const VIRTUAL_IP = /(^|[._])(vips?|virtual_?(ip|address)\w*|floating_ips?)([._]|$)/i;

/** The subnets in `networks`, and then one around each other host. An inventory does not have their sizes. */
function subnetsFor(
  hosts: readonly InventoryHost[],
  networks: Readonly<Record<string, string>>,
  named: readonly string[],
): readonly MachineSubnet[] {
  const listed = Object.entries(networks).map(([text, device]) => subnetOf(text, device));
  const isUnlisted = (address: string) => !listed.some((one) => isHostIn(one, address));
  const virtual = [...virtualIpsOf(hosts), ...named.filter(isUnicast)].filter(isUnlisted);
  const fixed = hosts.map(({ host }) => host).filter((host) => isIPv4(host));
  const seeds =
    fixed.length + listed.length > 0 ? fixed.filter(isUnlisted) : [virtual[0] ?? USUAL_ADDRESS];
  const isIn = (length: number, seed: string, address: string) =>
    isHostIn(subnetOf(`${seed}/${length}`), address);
  const stray = virtual.filter((address) => !seeds.some((seed) => isIn(24, seed, address)));
  const guessed = seeds
    .map((seed) => {
      const wanted = [seed, ...stray.filter((address) => isIn(16, seed, address))];
      let length = 24;
      while (length > 8 && !wanted.every((address) => isIn(length, seed, address))) length -= 1;
      return subnetOf(`${seed}/${length}`);
    })
    .toSorted((one, other) => one.prefixLength - other.prefixLength);
  const isFirst = (one: Subnet, index: number, some: readonly Subnet[]) =>
    some.findIndex((other) => overlap(one, other)) === index;
  const all = [...listed, ...guessed.filter(isFirst)];
  const wrong = all.find((one, index) => !isFirst(one, index, all) || overlap(one, HARNESS_RANGE));
  if (wrong === undefined) return all;
  throw networkError(
    `expected networks that overlap no other and not 198.18.0.0/15, found ${wrong.name}`,
  );
}

/** The values of the variables that are named like a virtual IP. */
export const virtualIpsOf = (
  hosts: readonly InventoryHost[],
  counts: (path: string) => boolean = () => true,
): readonly string[] =>
  hosts
    .flatMap(addressVariables)
    .flatMap(([path, address]) => (VIRTUAL_IP.test(path) && counts(path) ? address : []));

/** The variables whose value begins with an address that a machine can have. */
export const addressVariables = ({
  variables,
}: InventoryHost): readonly (readonly [path: string, address: string])[] =>
  Object.entries(variables)
    .map(([path, value]) => [path, value.split(/[/ ]/, 1)[0] ?? ''] as const)
    .filter(([, address]) => isUnicast(address));

function subnetOf(text: string, device = 'eth0'): MachineSubnet {
  const subnet = parseSubnet(text);
  if (subnet !== undefined)
    return { ...subnet, device, name: `${toAddress(subnet.first)}/${subnet.prefixLength}` };
  throw networkError(
    `expected networks with a prefix length from 8 to 30, such as 10.0.0.0/24, found '${text}'`,
  );
}

const networkError = (message: string): UsageError =>
  new UsageError(message, { hint: 'See docs/reference/ansible.md#hosts-and-addresses.' });

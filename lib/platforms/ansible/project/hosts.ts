import { isIPv4 } from 'node:net';
import { totalmem } from 'node:os';
import { isUnicast } from '../../../core/cluster/addresses.ts';
import { OWN_IMAGE } from '../../../core/cluster/image-name.ts';
import { CLIENTS } from '../../../core/cluster/network.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { shortList } from '../../../core/text/short-list.ts';
import { CONTROLLER, type PlannedHost } from '../plan.ts';
import { MACHINE_IMAGES } from './images.ts';
import type { InventoryHost } from './inventory.ts';
import type { ProjectOptions } from './options.ts';
import { FEWER_HOSTS } from './refusal.ts';

/** What a machine needs with a small database, or while it installs packages. */
const MACHINE_MIB = 512;

/** @throws UsageError if a host cannot be a machine, or this host is too small for all */
export function planHosts(
  hosts: readonly InventoryHost[],
  { image = 'debian-12', diskSize = '8GiB' }: Pick<ProjectOptions, 'image' | 'diskSize'>,
  memoryMiB = Math.floor(totalmem() / 2 ** 20),
): readonly PlannedHost[] {
  refuseNested(hosts);
  if (hosts.length * MACHINE_MIB > memoryMiB) {
    throw new UsageError(
      `expected an inventory of at most ${Math.floor(memoryMiB / MACHINE_MIB)} hosts, found ${hosts.length}: each needs ${MACHINE_MIB} MiB of memory, and this host has ${memoryMiB} MiB`,
      { hint: FEWER_HOSTS },
    );
  }
  return hosts.map((host) => {
    const problem = problemOf(host, hosts);
    if (problem !== undefined) {
      throw new UsageError(`the host ${host.name} of the inventory: ${problem}`, {
        hint: 'Leave it out with `limit`, or override its variables in a second inventory.',
      });
    }
    return {
      name: host.name,
      image: MACHINE_IMAGES.get(image) ?? `${OWN_IMAGE}${image}`,
      diskMiB: Number.parseInt(diskSize, 10) * 1_024,
      user: host.user,
      sshPort: host.port,
    };
  });
}

/** As a machine of its own, a container would survive the power cut of its host. */
function refuseNested(hosts: readonly InventoryHost[]): void {
  const nested = hosts.flatMap(({ name, host, variables }) => {
    const { physical_host: outer, container_name: container = outer } = variables;
    if (!outer || outer === name || outer === host) return [];
    const isNested = container !== outer || hosts.some((one) => one.name === outer);
    return isNested ? `${name} in ${outer}` : [];
  });
  if (nested.length === 0) return;
  throw new UsageError(
    `expected hosts that are servers, found containers with a physical_host: ${shortList(nested)}`,
    {
      hint: 'Install their services on the hosts themselves. In OpenStack-Ansible, give each host `no_containers: true`, in a copy of its folder without openstack_inventory.json. See docs/ansible-machines.md#containers-in-a-machine.',
    },
  );
}

const NAME = /^[a-z\d][\w-]{0,62}(\.[\w-]{1,63})*$/i;

function problemOf(
  { name, host, connection }: InventoryHost,
  all: readonly InventoryHost[],
): string | undefined {
  if (!NAME.test(name)) return 'expected a name of letters, digits, dots, dashes and underscores';
  if (name === CLIENTS || name === CONTROLLER) return 'Blackstart uses this name itself';
  if (!/ssh|smart|paramiko/.test(connection))
    return `expected the connection ssh, found ${connection}`;
  if (isIPv4(host) ? !isUnicast(host) : host === 'localhost' || !NAME.test(host))
    return `expected a name or an IPv4 address of its own in ansible_host, found ${host}`;
  const twin = all.find((other) => other.name !== name && other.host === host);
  return twin && `expected an address of its own, found ${host}, which ${twin.name} has too`;
}

import { isIPv4 } from 'node:net';
import { totalmem } from 'node:os';
import { join, relative } from 'node:path';
import { UsageError } from '../../../core/errors/errors.ts';
import { sum } from '../../../core/lists.ts';
import { suggestion } from '../../../core/text/suggest.ts';
import { shortList } from '../../../core/text/wording.ts';
import { textOf } from '../../../core/user-files/mounted-files.ts';
import { isUnicast } from '../../../model/cluster/addresses.ts';
import { OWN_IMAGE } from '../../../model/cluster/image-name.ts';
import { CLIENTS } from '../../../model/cluster/network.ts';
import { allParts, type PlatformParts } from '../../../model/cluster/parts.ts';
import type { PlatformPlan, Refusal } from '../../../model/cluster/platform-plan.ts';
import type { CommonPlan, PlacedContainer } from '../../../model/deployment/plan.ts';
import type { UserProject } from '../../../model/deployment/project.ts';
import { environmentNotes } from '../controller/environment.ts';
import { isCollectionPlaybook } from '../controller/options.ts';
import { namingStrayCharacters, warnOfStrayCharacters } from '../controller/stray-characters.ts';
import { withDisks } from '../disks/option.ts';
import { ENTER, launcherName } from '../machines/guest.ts';
import { withNewHosts } from '../new-hosts/option.ts';
import { newHostsOf } from '../new-hosts/provisioned.ts';
import { type AnsiblePlan, CONTROLLER, type PlannedHost, type Provisioner } from '../plan.ts';
import { checkSurroundings } from '../surroundings/check.ts';
import { inventoryOf } from './answers.ts';
import { copiedFiles } from './copy.ts';
import type { Inventory, InventoryHost } from './inventory.ts';
import { sourceOf } from './layout.ts';
import { planNetwork } from './network.ts';
import type { ProjectOptions } from './options.ts';
import { MACHINE_IMAGES } from './options.ts';
import { type FoundFiles, findFiles } from './provisioner.ts';
import { FEWER_HOSTS } from './refusal.ts';
import { hostWith, likelyUsers, loginVariables, secretsOf } from './variables.ts';
import { WORDING } from './wording.ts';

/** The plan, with what only a comparison needs. */
export interface ProjectPlan extends AnsiblePlan {
  /** The provisioner's files, as few absolute paths. */
  readonly trees: readonly string[];
  readonly inventory: Inventory;
}

/** @throws UsageError if the project cannot become machines */
export function readProject(
  options: ProjectOptions,
  ask: typeof inventoryOf = inventoryOf,
): UserProject {
  const found = findFiles(options);
  const explained = <T>(read: () => T): T => namingStrayCharacters(found.provisioner, read);
  const answer = explained(() => ask(found.provisioner));
  const inventory = withNewHosts(answer, options.newHosts ?? []);
  const newMachines = (options.newHosts ?? []).map(({ name }) => name);
  const { provisioner, trees, keys } =
    inventory.keys.length === 0 ? found : findFiles(options, inventory.keys);
  const hosts = explained(() =>
    withDisks(planHosts(inventory.hosts, options), inventory, options.disks),
  );
  warnOfStrayCharacters(provisioner);
  const folder = sourceOf(provisioner, provisioner.workingFolder);
  const { units = [], image } = options;
  const files = copiedFiles(provisioner).map(([, file]) => file);
  const hostOf = (path: string, own: readonly string[]) =>
    hostWith(inventory, path, own) ??
    hostWith(ask(found.provisioner, path.split('.')[0]), path, own);
  return {
    folder,
    workingFolder: folder,
    wording: WORDING,
    settings: { ...settingsOf(provisioner), ...(image !== undefined && { image }) },
    services: [],
    files,
    variable: (path, own) => hostOf(path, own)?.variables[path],
    ambiguityOf: (path, own) =>
      hostOf(path, own)?.ambiguous?.includes(path) ? severalValues(path) : undefined,
    secret: () => undefined,
    searched: () => ({
      variables: loginVariables(inventory),
      users: likelyUsers(
        inventory,
        files.flatMap(
          (file) => (isOwnTask(relative(provisioner.root, file.path)) && textOf(file)) || [],
        ),
      ),
      definitions: [],
      others: [],
    }),
    secrets: (credentials) => secretsOf(inventory, credentials, provisioner.environment),
    // Only `host/unit` names a unit. Any other name may be the address in `through`.
    place: ({ named, clients }) => [
      ...placeUnits(inventory, [...named.filter((name) => name.includes('/')), ...units]),
      ...placeClients(clients),
    ],
    names: provisioner.names,
    newMachines,
    connect: (placed) =>
      planNetwork(
        inventory,
        options,
        clientsIn(placed).map(({ id }) => id),
      ),
    complete: (plan): ProjectPlan => ({
      ...completed(plan, { provisioner, trees, keys, inventory, hosts, newMachines }),
      ...(newMachines.length > 0 && { newHosts: newHostsOf(plan, answer, options) }),
    }),
  };
}

const severalValues = (path: string): string =>
  `$${path} has several values in your plays and roles, and Blackstart may have taken the wrong one. Refer to a variable that has only one (docs/reference/ansible.md#variables-and-the-vault)`;

interface Parts extends FoundFiles, Pick<ProjectPlan, 'inventory' | 'hosts'> {
  readonly newMachines: readonly string[];
}

function completed(plan: CommonPlan, parts: Parts): ProjectPlan {
  const { provisioner, trees, keys, inventory, hosts, newMachines } = parts;
  const builtIn = hosts.map((one) => one.image).filter((one) => !one.startsWith(OWN_IMAGE));
  if (plan.afterUp !== undefined) {
    throw new UsageError('expected no afterUp for a playbook', {
      hint: 'Add another playbook to `playbooks`, or run the script in `command`.',
    });
  }
  const { own, notes } = checkSurroundings(provisioner, inventory.hosts, plan);
  const clientFolders = new Map(
    clientsIn(plan.containers).map(({ service }) => [service, clientFolder(service, provisioner)]),
  );
  const absent = (plan.heldBack ?? []).filter(
    (name) => !name.includes('/') && !newMachines.includes(name),
  );
  return {
    ...plan,
    name: 'ansible',
    parts: unitParts,
    // The network is silenced while the provisioned disks are saved.
    needs: ['network-rules'],
    shellOf,
    images: ['ansible', ...new Set(builtIn), ...clientFolders.values()],
    startsServices: true,
    isRouted: true,
    diskMiB: Math.min(
      ...hosts.map(({ diskMiB, disks = [] }) => diskMiB + sum(disks, ({ mib }) => mib)),
    ),
    devicesOf: (machine) =>
      hosts.find(({ name }) => name === machine)?.disks?.map(({ device }) => device) ?? [],
    refusePlaybook: (file) => refusePlaybook(file, provisioner),
    source: { ...storedPart(provisioner), hosts },
    notes: [...notes, ...readingNotes(inventory, { provisioner, keys })].map((note) =>
      plan.mask(note),
    ),
    provisioner: { ...provisioner, ...(absent.length > 0 && { absent }) },
    hosts,
    own,
    clientFolders,
    trees,
    inventory,
  };
}

const storedPart = ({ files: _, emptyFolders: __, environment, ...rest }: Provisioner): object => ({
  ...rest,
  environment: Object.keys(environment),
});

/**
 * Whether a file may have tasks or templates of the deployment. A role's tests are left out, because they have their
 * own users.
 */
const isOwnTask = (path: string): boolean =>
  /\.(ya?ml|j2)$/.test(path) && !/\/(tests?|molecule)\//.test(path);

/** The command and the arguments are left out, because they may have secrets. */
function settingsOf(provisioner: Provisioner): Readonly<Record<string, string>> {
  const { workingFolder, playbooks, inventories, groups = [], limit = '' } = provisioner;
  const listOf = (paths: readonly string[]) =>
    paths
      .map((path) => (isCollectionPlaybook(path) ? path : relative(workingFolder, path)))
      .join(', ');
  const all = {
    playbooks: listOf(playbooks),
    inventory: listOf(inventories),
    groups: groups.join(', '),
    limit,
  };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== ''));
}

const refusePlaybook = (
  file: string,
  { files, workingFolder }: Provisioner,
): Refusal | undefined =>
  files.includes(join(workingFolder, file)) || isCollectionPlaybook(file)
    ? undefined
    : {
        message: `expected a playbook among the files of the project, found '${file}'`,
        hint: WORDING.hints.relativePath,
      };

const unitParts: PlatformParts = {
  has: [...allParts.filter((part) => part !== 'upgrade'), 'playbook', 'apply', 'members'],
  reasons: { upgrade: 'a systemd unit has no image to replace' },
  remedy: 'Run your upgrade with the step `playbook`.',
};

const shellOf: NonNullable<PlatformPlan['shellOf']> = (run, machine) => ({
  container: launcherName(run, machine),
  enter: ENTER,
});

/** What Ansible lacked when it read the project. They are not yet masked. */
const readingNotes = (
  { unread, gaps }: Inventory,
  { provisioner, keys }: Pick<FoundFiles, 'provisioner' | 'keys'>,
): readonly string[] => [
  ...unread.map((why) => `Ansible ignores the inventory ${why}`),
  ...gaps
    .slice(0, 1)
    .map(
      (why) =>
        `Without a network and machines, the command could not be read to its end, so \`$name\` may miss its variables. \`arguments\` can add them with -e. The reason: ${why}`,
    ),
  ...(keys.length === 0 ? [] : [`Ansible does not get your SSH keys: ${shortList(keys)}`]),
  ...environmentNotes(provisioner.environment),
];

/** A container for each of the user's own clients, which are named by their folders. */
const placeClients = (folders: readonly string[]): readonly PlacedContainer[] =>
  [...new Set(folders)].map((service, index) => {
    const id = `client.${index + 1}`;
    return { id, service, machine: CLIENTS, namespace: id };
  });

const clientsIn = (placed: readonly PlacedContainer[]): readonly PlacedContainer[] =>
  placed.filter(({ machine }) => machine === CLIENTS);

/** @throws UsageError if it is not among the project's files, which the gate compares */
function clientFolder(name: string, provisioner: Provisioner): string {
  const { workingFolder, files } = provisioner;
  if (files.includes(join(workingFolder, name, 'Dockerfile')))
    return sourceOf(provisioner, join(workingFolder, name));
  throw new UsageError(
    `expected a folder of the project with the Dockerfile of your client, found '${name}'`,
    { hint: WORDING.hints.relativePath },
  );
}

type Hosts = Pick<Inventory, 'hosts' | 'groups'>;

/**
 * The units that names such as `galera/mariadb` mean, in the order of the inventory.
 *
 * @throws UsageError for an unknown host or group
 */
export function placeUnits(inventory: Hosts, names: readonly string[]): readonly PlacedContainer[] {
  const wanted = names.map((name) => parseUnit(name, inventory));
  const has = (machine: string, unit: string) =>
    wanted.some((one) => one.unit === unit && one.machines.includes(machine));
  const units = [...new Set(wanted.map(({ unit }) => unit))];
  // The order matters, because `init` writes the first group that fits.
  const groupsFor = (unit: string) =>
    Object.entries(inventory.groups)
      .filter(
        ([group]) => group !== 'ungrouped' && inventory.hosts.every((one) => one.name !== group),
      )
      .toSorted(
        ([one, own], [other, theirs]) =>
          theirs.length - own.length ||
          Number(one === 'all') - Number(other === 'all') ||
          Number(unit.includes(other)) - Number(unit.includes(one)),
      );
  return inventory.hosts.flatMap(({ name: machine }) =>
    units
      .filter((unit) => has(machine, unit))
      .map((unit) => {
        const ofGroups = groupsFor(unit)
          .filter(([, own]) => own.includes(machine) && own.every((one) => has(one, unit)))
          .map(([group]) => `${group}/${unit}`);
        const written = wanted
          .filter((one) => one.unit === unit && one.machines.includes(machine))
          .map(({ name }) => name);
        const aliases = [...new Set([...ofGroups, ...written])];
        return { id: `${machine}/${unit}`, service: unit, machine, namespace: machine, aliases };
      }),
  );
}

interface NamedUnit {
  readonly name: string;
  readonly unit: string;
  readonly machines: readonly string[];
}

function parseUnit(name: string, { hosts, groups }: Hosts): NamedUnit {
  const hint = WORDING.hints.unknownService;
  const [, place, unit] = /^([^/]+)\/(\w[\w.@:\\-]*?)(?:\.service)?$/.exec(name) ?? [];
  if (place === undefined || unit === undefined)
    throw new UsageError(`expected a host or a group with a unit, found '${name}'`, { hint });
  const known = new Map([
    ...Object.entries(groups).filter(([, own]) => own.length > 0),
    ...hosts.map((one) => [one.name, [one.name]] as const),
  ]);
  const machines = known.get(place);
  if (machines !== undefined) return { name, unit, machines };
  throw new UsageError(
    `expected a host or a group with machines in '${name}', found '${place}'; ${suggestion(place, [...known.keys()])}`,
    { hint: `${hint} Only hosts within \`groups\` and \`limit\` are machines.` },
  );
}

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
        hint: 'Leave it out with `groups`, or override its variables in a second inventory.',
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

/**
 * Refuses inventory hosts that are containers on other hosts. Each would become a separate machine, and would survive
 * the power cut of its real host.
 */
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
      hint: 'Install their services on the hosts themselves. In OpenStack-Ansible, give each host `no_containers: true`, in a copy of its folder without openstack_inventory.json. See docs/reference/ansible-machines.md#containers-in-a-machine.',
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

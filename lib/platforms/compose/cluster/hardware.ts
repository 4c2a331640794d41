import type Docker from 'dockerode';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Capability } from '../../../core/cluster/capability.ts';
import type {
  ComposePlan,
  PlannedContainer,
  PlannedNamespace,
} from '../../../core/cluster/compose-plan.ts';
import type { MachineData } from '../../../core/cluster/machine.ts';
import { CLIENTS, type MachineNames } from '../../../core/cluster/network.ts';
import { machineContainerName, serviceContainerName } from '../../docker/api/container-names.ts';
import { labels as labelNames } from '../../docker/api/labels.ts';
import type { PoweredDisk } from '../../docker/disks/disk.ts';
import type { DiskStore } from '../../docker/disks/store.ts';
import { cgroupParent } from '../../docker/machines/cgroup-parent.ts';
import { FAKE_CLOCK_FOLDER, fakeClockEnvironment } from '../../docker/machines/clock-skew.ts';
import { sharesOf } from '../../docker/machines/limits.ts';
import { createNetwork } from '../../docker/network/create.ts';
import type { LinkDegrader } from '../../docker/network/machine-network.ts';
import { type NameServers, nameServers } from '../../docker/network/name-servers.ts';
import { hookName, type Mount, projectOf, serviceIn } from '../project/project.ts';
import type { ContainerPlace } from '../project/rewrite.ts';
import { planStorage } from '../project/storage.ts';
import { type AddressBook, addressBook } from '../../docker/private-network/address-book.ts';
import type { ProjectImages } from './images.ts';
import { type Namespace, RESOLVER, startNamespace } from '../../docker/private-network/namespace.ts';
import type { Listener } from '../../docker/private-network/observers.ts';
import { createStorage } from './storage.ts';
import { type Switch, startSwitch } from '../../docker/private-network/switch.ts';
import { BUSYBOX, TOOLS } from './tools.ts';

export interface HardwareOptions {
  readonly docker: Docker;
  readonly run: string;
  readonly plan: ComposePlan;
  readonly images: ProjectImages;
  /** The image built from images/machine. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly needs: ReadonlySet<Capability>;
  readonly subnet: string | undefined;
  readonly degrader: LinkDegrader;
  readonly diskStore: Promise<DiskStore>;
}

/** The networks and disks on which a project's containers start. */
export interface Hardware {
  readonly networkSwitch: Switch;
  /** A replaced machine updates its entry. */
  readonly addresses: Map<string, readonly string[]>;
  /** By machine, and for the clients. */
  readonly listeners: ReadonlyMap<string, readonly Listener[]>;
  partsOf(machine: string): {
    readonly namespaces: readonly Namespace[];
    readonly disk: PoweredDisk;
    readonly data: MachineData;
    readonly names: MachineNames;
  };
  readonly placeOf: (container: PlannedContainer) => ContainerPlace;
  /** A container's writable mounts that are on no machine's disk. */
  sharedMountsOf(container: PlannedContainer): readonly string[];
}

const DOCKER_TTL_SECONDS = 600;

export async function buildHardware(
  options: HardwareOptions,
  cleanUp: AsyncDisposableStack,
): Promise<Hardware> {
  const { docker, run, plan, images, labels, needs } = options;
  const machines = [...new Set(plan.containers.map(({ machine }) => machine))].filter(
    (one) => one !== CLIENTS,
  );
  const { stores, mounts } = planStorage(plan, (service) => images.get(service)?.volumes ?? []);
  const tools = `blackstart-${run}.tools`;
  const skewed = needs.has('skewable-clock') ? machines : [];
  const clocks = new Map(
    skewed.map((machine) => [machine, `${machineContainerName(run, machine)}.skew`]),
  );
  await allAfterSettled(
    [tools, ...clocks.values()].map((Name) => docker.createVolume({ Name, Labels: { ...labels } })),
  );
  const book = addressBook(plan);
  const servers = nameServers({
    docker,
    address: RESOLVER,
    ttlSeconds: DOCKER_TTL_SECONDS,
    oldAddressOf: ({ address }) => book.oldAddressOf(address),
  });
  const [{ networkSwitch, namespaces }, storage, parent, shares] = await allAfterSettled([
    buildNetworks({ ...options, tools, clocks, book, nameServers: servers }, cleanUp),
    options.diskStore.then((diskStore) =>
      createStorage({ ...options, diskStore, machines, stores }),
    ),
    cgroupParent(docker),
    sharesOf(docker, false),
  ]);
  const gateways = plan.networks.map(({ name, gateway }) => ({ network: name, address: gateway }));
  const listeners = new Map(
    [...machines, CLIENTS].map((machine) => [
      machine,
      [
        ...(machine === CLIENTS ? [{ agent: networkSwitch.agent, interfaces: gateways }] : []),
        ...namespaces
          .filter(({ planned }) => planned.machine === machine)
          .map((namespace) => ({
            agent: namespace.agent,
            get interfaces() {
              return namespace.planned.interfaces;
            },
          })),
      ],
    ]),
  );
  return {
    networkSwitch,
    listeners,
    addresses: new Map(
      [...listeners].map(([name, own]) => [
        name,
        own.flatMap(({ interfaces }) => interfaces.map(({ address }) => address)),
      ]),
    ),
    partsOf: (machine) => {
      const disk = storage.disks.get(machine);
      if (disk === undefined) throw new RangeError(`${machine} has no disk`);
      return {
        disk,
        data: storage.dataOf(machine, disk),
        names: servers.namesOf(machine),
        namespaces: namespaces.filter(({ planned }) => planned.machine === machine),
      };
    },
    placeOf: ({ id, service, machine, namespace }) => {
      const clock = clocks.get(machine);
      const preloaded = serviceIn(projectOf(plan), service).environment?.['LD_PRELOAD'] ?? '';
      return {
        name: serviceContainerName(machineContainerName(run, machine), id),
        image: images.get(service)?.id ?? '',
        hookImage: (index) => images.get(hookName(service, index))?.id,
        namespace: namespaces.find(({ planned }) => planned.id === namespace)?.name ?? '',
        mounts: [
          ...(mounts.get(id) ?? []).map(storage.mountOf),
          ourVolume(tools, TOOLS),
          ...(clock === undefined ? [] : [ourVolume(clock, FAKE_CLOCK_FOLDER)]),
        ],
        labels: { ...labels, [labelNames.machine]: machine, [labelNames.service]: id },
        environment:
          clock === undefined
            ? {}
            : { LD_PRELOAD: `${fakeClockEnvironment['LD_PRELOAD']} ${preloaded}`.trim() },
        scheduling: { cpu_shares: shares, cgroup_parent: parent },
        idle: [BUSYBOX, 'sleep', '3650d'],
      };
    },
    sharedMountsOf: ({ id }) =>
      (mounts.get(id) ?? []).flatMap(({ mount, store }) =>
        store?.isShared === true && mount.read_only !== true ? mount.target : [],
      ),
  };
}

const ourVolume = (source: string, target: string): Mount => ({
  type: 'volume',
  source,
  target,
  read_only: true,
  volume: { nocopy: true },
});

interface NetworksOptions extends HardwareOptions {
  /** Volumes that Docker fills from the machine image, when a helper container mounts them. */
  readonly tools: string;
  readonly clocks: ReadonlyMap<string, string>;
  readonly book: AddressBook;
  readonly nameServers: NameServers;
}

async function buildNetworks(
  options: NetworksOptions,
  cleanUp: AsyncDisposableStack,
): Promise<{ readonly networkSwitch: Switch; readonly namespaces: readonly Namespace[] }> {
  const { run, plan, labels, tools, clocks } = options;
  const network = await createNetwork(options);
  const name = `blackstart-${run}.switch`;
  const networkSwitch = cleanUp.use(
    await startSwitch({ ...options, name, network, binds: [`${tools}:/tools`] }),
  );
  const start = async (planned: PlannedNamespace): Promise<Namespace> => {
    const { machine } = planned;
    // The first namespace of a machine has its name, and its clock.
    const position = plan.namespaces.filter((one) => one.machine === machine).indexOf(planned);
    const clock = position === 0 ? clocks.get(machine) : undefined;
    return cleanUp.use(
      await startNamespace({
        ...options,
        planned,
        networkSwitch,
        name: `${machineContainerName(run, machine)}${position === 0 ? '' : `.${position + 1}`}`,
        labels: { ...labels, [labelNames.machine]: machine },
        binds: clock === undefined ? [] : [`${clock}:${FAKE_CLOCK_FOLDER}`],
      }),
    );
  };
  return { networkSwitch, namespaces: await allAfterSettled(plan.namespaces.map(start)) };
}

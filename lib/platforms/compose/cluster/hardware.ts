import type Docker from 'dockerode';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Capability } from '../../../model/cluster/capability.ts';
import type { MachineData } from '../../../model/cluster/disk.ts';
import { CLIENTS } from '../../../model/cluster/network.ts';
import { type PlannedContainer, serviceNameOf } from '../../../model/deployment/plan.ts';
import { withoutLabel } from '../../docker/api/container-options.ts';
import {
  labels as labelNames,
  machineContainerName,
  serviceContainerName,
} from '../../docker/api/labels.ts';
import { BUSYBOX, TOOLS, toolsVolume } from '../../docker/api/tools.ts';
import { dockerDisk, type PoweredDisk } from '../../docker/disks/disk.ts';
import { machineData } from '../../docker/disks/machine-data.ts';
import type { DiskStore } from '../../docker/disks/store.ts';
import { FAKE_CLOCK_FOLDER, fakeClockEnvironment } from '../../docker/machines/clock-skew.ts';
import { cgroupParent } from '../../docker/machines/cpu-shares.ts';
import { sharesOf } from '../../docker/machines/limits.ts';
import type { LinkDegrader } from '../../docker/network/machine-network.ts';
import type { Namespace } from '../../docker/private-network/namespace.ts';
import {
  type PrivateNetworks,
  startPrivateNetworks,
} from '../../docker/private-network/networks.ts';
import type { ComposePlan } from '../project/plan.ts';
import { hookName, type Mount, serviceIn } from '../project/project.ts';
import { type ContainerPlace, mountForRun } from '../project/rewrite.ts';
import { type PlannedMount, planStorage, type Store } from '../project/storage.ts';
import { COPY, hostCopies } from './host-copies.ts';
import type { ProjectImages } from './images.ts';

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
  readonly networks: PrivateNetworks;
  partsOf(machine: string): {
    readonly namespaces: readonly Namespace[];
    readonly disk: PoweredDisk;
    readonly data: MachineData;
  };
  readonly storage: Pick<ProjectStorage, 'add' | 'update'>;
  /** By container. A revision changes them. */
  readonly mounts: Map<string, readonly PlannedMount[]>;
  readonly placeOf: (
    container: PlannedContainer,
    revision?: Pick<HardwareOptions, 'plan' | 'images'>,
  ) => ContainerPlace;
  /** A container's writable mounts that are on no machine's disk. */
  sharedMountsOf(container: PlannedContainer): readonly string[];
}

export async function buildHardware(
  options: HardwareOptions,
  cleanUp: AsyncDisposableStack,
): Promise<Hardware> {
  const { docker, run, plan, images, labels, needs } = options;
  const machines = [...new Set(plan.containers.map(({ machine }) => machine))].filter(
    (one) => one !== CLIENTS,
  );
  const { stores, mounts: first } = planStorage(
    plan,
    (service) => images.get(service)?.volumes ?? [],
  );
  const mounts = new Map(first);
  const tools = await toolsVolume(options);
  const skewed = needs.has('skewable-clock') ? machines : [];
  const clocks = new Map(
    skewed.map((machine) => [machine, `${machineContainerName(run, machine)}.skew`]),
  );
  await allAfterSettled(
    [...clocks.values()].map((Name) => docker.createVolume({ Name, Labels: { ...labels } })),
  );
  const [networks, storage, parent, shares] = await allAfterSettled([
    startPrivateNetworks({ ...options, machines, clocks, binds: [] }, cleanUp),
    options.diskStore.then((diskStore) =>
      createStorage({ ...options, diskStore, machines, stores, tools }),
    ),
    cgroupParent(docker),
    sharesOf(docker, false),
  ]);
  const { namespaces } = networks;
  return {
    networks,
    storage,
    mounts,
    partsOf: (machine) => {
      const disk = storage.disks.get(machine);
      if (disk === undefined) throw new RangeError(`${machine} has no disk`);
      return {
        disk,
        data: storage.dataOf(machine, disk, mounts),
        namespaces: namespaces.filter(({ planned }) => planned.machine === machine),
      };
    },
    placeOf: ({ id, service, machine, namespace }, { plan, images } = options) => {
      const clock = clocks.get(machine);
      const preloaded = serviceIn(plan.project, service).environment?.['LD_PRELOAD'] ?? '';
      return {
        name: serviceContainerName(machineContainerName(run, machine), id),
        // A service that only a revision has gets a placeholder image. It is not started before that revision is
        // applied.
        image: images.get(service)?.id ?? options.image,
        programs: images.get(service)?.programs,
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
        securityOptions: withoutLabel(serviceIn(plan.project, service).security_opt),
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

interface StorageOptions {
  readonly docker: Docker;
  readonly run: string;
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly diskStore: DiskStore;
  /** The volume of `toolsVolume`. */
  readonly tools: string;
  readonly machines: readonly string[];
  readonly stores: readonly Store[];
}

interface ProjectStorage {
  readonly disks: ReadonlyMap<string, PoweredDisk>;
  /** The stores of a machine that are written to. Erasing resets a copy to the user's files. */
  dataOf(machine: string, disk: PoweredDisk, mounts: Hardware['mounts']): MachineData;
  /** The mount with the run's storage in place of the user's. */
  mountOf(planned: PlannedMount): Mount;
  /** Creates those of these stores that the run lacks. */
  add(stores: readonly Store[]): Promise<void>;
  /** Brings copies to the state of these paths, and leaves what services have written. Resolves to the changed ones. */
  update(sources: ReadonlyMap<Store, string>): Promise<readonly Store[]>;
}

/** Creates the machines' disks and a volume for each store, and copies the user's files into them. */
async function createStorage(options: StorageOptions): Promise<ProjectStorage> {
  const { docker, run, image, labels, diskStore, machines, stores } = options;
  const volumes = new Map<Store, string>();
  const diskOf = async (machine: string) => {
    const own = stores.filter((store) => store.machine === machine);
    const disk = await dockerDisk({
      docker,
      diskStore,
      machine,
      image,
      folders: own.length,
      barriers: 'on',
      tools: options.tools,
      // The dot avoids a clash with the container names of services, which never have a dot after the machine's name.
      name: `${machineContainerName(run, machine)}.disk`,
      labels: { ...labels, [labelNames.machine]: machine },
    });
    for (const [index, store] of own.entries()) volumes.set(store, disk.volumes[index] ?? '');
    return [machine, disk] as const;
  };
  let shared = 0;
  const offDisk = async (store: Store): Promise<void> => {
    shared += 1;
    const Name = `blackstart-${run}.shared-${shared}`;
    await docker.createVolume({ Name, Labels: { ...labels }, DriverOpts: { ...store.tmpfs } });
    volumes.set(store, Name);
  };
  const [made] = await allAfterSettled([
    allAfterSettled(machines.map(diskOf)),
    allAfterSettled(stores.filter(({ machine }) => machine === undefined).map(offDisk)),
  ]);
  const disks = new Map(made);
  const copies = hostCopies(volumes, options);
  await copies.fill(stores);
  // On a server, the kernel has written a release's files back long before the next power cut.
  const sync = (some: readonly Store[]): Promise<unknown> =>
    allAfterSettled(
      made.flatMap(([name, disk]) => (some.some((one) => one.machine === name) ? disk.sync() : [])),
    );
  return {
    disks,
    add: async (wanted) => {
      const added = wanted.filter((store) => !volumes.has(store));
      for (const store of added) {
        const disk = disks.get(store.machine ?? '');
        if (disk === undefined) await offDisk(store);
        else volumes.set(store, await disk.addVolume());
      }
      await copies.fill(added);
      await sync(added);
    },
    update: async (sources) => {
      const changed = await copies.update(sources);
      await sync(changed);
      return changed;
    },
    dataOf: (machine, disk, mounts) => {
      const own = new Map(
        [...volumes].filter(([store]) => store.machine === machine && store.isWritten),
      );
      return machineData({
        docker,
        disk,
        image,
        volumes: [...own.values()],
        places: [...mounts].flatMap(([id, all]) =>
          all.flatMap(({ mount, store }) => {
            if (store === undefined || !own.has(store)) return [];
            const at = `${own.get(store)}${store.isBindMount ? `/${COPY}` : ''}`;
            return { service: serviceNameOf({ id }), path: mount.target, at };
          }),
        ),
        labels: { ...labels, [labelNames.machine]: machine },
        afterErase: () => copies.fill([...own.keys()]),
      });
    },
    mountOf: ({ mount, store }) => {
      if (store === undefined) return mount;
      return mountForRun(mount, { volume: volumes.get(store) ?? '', copy: copies.pathOf(store) });
    },
  };
}

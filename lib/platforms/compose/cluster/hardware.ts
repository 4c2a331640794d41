import type Docker from 'dockerode';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Capability } from '../../../core/cluster/capability.ts';
import type { MachineData } from '../../../core/cluster/disk.ts';
import { CLIENTS } from '../../../core/cluster/network.ts';
import type { PlannedContainer } from '../../../core/deployment/plan.ts';
import { machineContainerName, serviceContainerName } from '../../docker/api/container-names.ts';
import { labels as labelNames } from '../../docker/api/labels.ts';
import { withoutLabel } from '../../docker/api/selinux.ts';
import { BUSYBOX, TOOLS, toolsVolume } from '../../docker/api/tools.ts';
import type { PoweredDisk } from '../../docker/disks/disk.ts';
import type { DiskStore } from '../../docker/disks/store.ts';
import { cgroupParent } from '../../docker/machines/cgroup-parent.ts';
import { FAKE_CLOCK_FOLDER, fakeClockEnvironment } from '../../docker/machines/clock-skew.ts';
import { sharesOf } from '../../docker/machines/limits.ts';
import type { LinkDegrader } from '../../docker/network/machine-network.ts';
import type { Namespace } from '../../docker/private-network/namespace.ts';
import {
  type PrivateNetworks,
  startPrivateNetworks,
} from '../../docker/private-network/networks.ts';
import type { ComposePlan } from '../project/plan.ts';
import { hookName, type Mount, serviceIn } from '../project/project.ts';
import type { ContainerPlace } from '../project/rewrite.ts';
import { type PlannedMount, planStorage } from '../project/storage.ts';
import type { ProjectImages } from './images.ts';
import { createStorage, type ProjectStorage } from './storage.ts';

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
        data: storage.dataOf(machine, disk),
        namespaces: namespaces.filter(({ planned }) => planned.machine === machine),
      };
    },
    placeOf: ({ id, service, machine, namespace }, { plan, images } = options) => {
      const clock = clocks.get(machine);
      const preloaded = serviceIn(plan.project, service).environment?.['LD_PRELOAD'] ?? '';
      return {
        name: serviceContainerName(machineContainerName(run, machine), id),
        // A service that only a revision has is not started before that gives it its image.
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

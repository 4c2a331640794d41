import type Docker from 'dockerode';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Capability } from '../../core/cluster/capability.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import type { Journal } from '../../core/model/journal.ts';
import { noJournal } from '../../core/model/journal.ts';
import type { Cluster, Platform, ProvisionOptions } from '../../core/model/platform.ts';
import type { Topology } from '../../core/model/topology.ts';
import { hostBook } from '../built-in/host-book.ts';
import { sharedVolume } from '../built-in/shared-folder.ts';
import { startProject } from '../compose/cluster/cluster.ts';
import type { ProjectImages } from '../compose/cluster/images.ts';
import { machineContainerName } from './api/container-names.ts';
import { type RunLabels, runLabels } from './api/labels.ts';
import { thisProcess } from './api/owner.ts';
import { removeRun } from './cleanup/leftovers.ts';
import { assertDataFolders } from './disks/data-folders.ts';
import { type DiskStore, type DiskStoreMedium, startDiskStore } from './disks/store.ts';
import { type DiskWatch, watchHostDisk } from './host/disk-latency.ts';
import { monitorDocker } from './host/monitor.ts';
import { collectGarbageNow, useRealTimePriority } from './host/real-time.ts';
import { createNetwork, hasOtherRuns } from './network/create.ts';
import type { LinkDegrader } from './network/machine-network.ts';
import { nameServers } from './network/name-servers.ts';
import { hostObserver } from './network/observer.ts';
import { gatewayAddress } from './network/subnet.ts';

export interface DockerPlatformOptions {
  readonly docker: Docker;
  /** Tags by folder name under images/. */
  readonly images: ReadonlyMap<string, string>;
  readonly versions: Readonly<Record<string, string>>;
  /** Whether machines are kept after the run, for inspection. */
  readonly keep: RunLabels['keep'];
  readonly subnet?: string | undefined;
  /** Where the disks of machines are stored. */
  readonly diskStore?: DiskStoreMedium;
  /** The tool that degrades links on the Docker host's kernel. */
  readonly degrader?: LinkDegrader;
  readonly journal?: Journal;
  /** The images of a user's Compose project. */
  readonly projectImages?: ProjectImages | undefined;
}

/** Runs each machine as containers: one for the network namespace, and one per service. */
export function dockerPlatform(options: DockerPlatformOptions): Platform {
  const { docker, versions, keep } = options;
  const containers = new Map<string, string>();
  const monitor = monitorDocker({ docker, containers, hint: DOCKER_GONE_HINT });
  let disk: DiskWatch | undefined;
  return {
    versions,
    ...monitor,
    vitals: () => ({ ...monitor.vitals(), diskWaitMaxMs: disk?.takeWaitMs() ?? null }),
    provision: async (topology, provisioning) => {
      // Load this before the harness raises its priority, so that loading does not delay another
      // run.
      await loadMachineModule();
      collectGarbageNow();
      await using unfinished = new AsyncDisposableStack();
      unfinished.defer(() => removeRun(docker, provisioning.run));
      unfinished.use(useRealTimePriority());
      const { machines, clients, inspector } = await build(
        topology,
        { ...options, containers, isHostBusy: monitor.isBusy },
        provisioning,
        unfinished,
      );
      const inMemory = wantsDisks(provisioning.needs) && options.diskStore !== 'disk';
      const watch = keepsData(topology) && !inMemory ? await watchHostDisk() : undefined;
      disk = watch;
      const built = unfinished.move();
      return {
        machines,
        clients,
        inspector,
        journal: options.journal ?? noJournal,
        ...(keep !== 'no' && { isKept: true as const }),
        hasNeighbours: () => hasOtherRuns(docker, provisioning.run),
        [Symbol.asyncDispose]: async () => {
          await watch?.[Symbol.asyncDispose]();
          if (keep === 'no') await built.disposeAsync();
        },
      } satisfies Cluster;
    },
  };
}

/**
 * Loaded lazily: most commands create no machine, and testcontainers is the slowest package to
 * load.
 */
const loadMachineModule = () => import('../built-in/machine.ts');

const DOCKER_GONE_HINT =
  "See the Docker daemon's log. `blackstart clean` starts it again and removes what this run left behind.";

interface BuildOptions extends DockerPlatformOptions {
  /** Is filled with the names of services (machine/service) by container id. */
  readonly containers: Map<string, string>;
  readonly isHostBusy: Platform['isBusy'];
}

/**
 * Creates the cluster. Its parts are disposed of in reverse order, and labelled resources are
 * removed last. The disk store starts in parallel with the machines' networks; only their disks
 * wait for it.
 */
async function build(
  topology: Topology,
  options: BuildOptions,
  provisioning: ProvisionOptions,
  cleanUp: AsyncDisposableStack,
): Promise<Pick<Cluster, 'machines' | 'clients' | 'inspector'>> {
  const { docker, keep, images, diskStore: medium = 'memory' } = options;
  const { run, progress, needs } = provisioning;
  const labels = runLabels({ run, owner: thisProcess(), keep });
  const imageOf = (name: string) => imageTag(name, images);
  const plans = topology.machines.flatMap(({ services }) => services);
  await assertDataFolders(plans, { docker, imageOf, labels });
  const { length } = topology.machines;
  progress(`creating ${length} ${length === 1 ? 'machine' : 'machines'}`);
  const disks = needs.has('faulty-disks') ? 'faulty' : 'plain';
  const diskStore = wantsDisks(needs)
    ? startDiskStore({ docker, run, image: imageOf('machine'), labels, medium, disks }).then(
        (started) => cleanUp.use(started),
      )
    : undefined;
  const building = { ...provisioning, labels, imageOf, diskStore };
  const [built] = await allAfterSettled([
    (topology.compose === undefined ? buildMachines : buildProject)(
      topology,
      options,
      building,
      cleanUp,
    ),
    diskStore,
  ]);
  return built;
}

async function buildProject(
  topology: Topology,
  { docker, subnet, degrader = 'wire', containers, projectImages, isHostBusy }: BuildOptions,
  { imageOf, diskStore, ...building }: Building,
  cleanUp: AsyncDisposableStack,
): Promise<Pick<Cluster, 'machines' | 'clients' | 'inspector'>> {
  const { compose: plan } = topology;
  if (plan === undefined || projectImages === undefined || diskStore === undefined) {
    throw new RangeError('a Compose project needs its images, and disks');
  }
  return startProject(
    {
      ...building,
      docker,
      topology,
      plan,
      subnet,
      diskStore,
      isHostBusy,
      images: projectImages,
      image: imageOf('machine'),
      degrader: building.needs.has('link-quality') ? degrader : 'none',
      onContainer: (id, name) => containers.set(id, name),
    },
    cleanUp,
  );
}

interface Building extends ProvisionOptions {
  readonly labels: Readonly<Record<string, string>>;
  readonly imageOf: (name: string) => string;
  readonly diskStore: Promise<DiskStore> | undefined;
}

/** fixtures/variants/edge-resolvers names this address too. */
const NAME_SERVER = '127.0.0.53';
const TTL_SECONDS = 5;

async function buildMachines(
  topology: Topology,
  { docker, subnet, degrader = 'wire', containers, images }: BuildOptions,
  { run, signal, needs, onLog, labels, imageOf, diskStore }: Building,
  cleanUp: AsyncDisposableStack,
): Promise<Pick<Cluster, 'machines' | 'clients'>> {
  const { dockerMachine } = await loadMachineModule();
  const network = await createNetwork({ docker, run, labels, subnet });
  const clients = cleanUp.use(await hostObserver(gatewayAddress(network.subnet)));
  signal?.throwIfAborted();
  const shared = await sharedVolume(topology, { docker, run, labels });
  const book = hostBook(topology.machines, network.subnet);
  const servers = needs.has('name-server')
    ? nameServers({
        docker,
        address: NAME_SERVER,
        ttlSeconds: TTL_SECONDS,
        oldAddressOf: ({ machine }) => book.oldAddressOf(machine),
      })
    : undefined;
  const machines = await allAfterSettled(
    topology.machines.map(async (plan, index): Promise<Machine> => {
      const self = book.hosts[index];
      if (self === undefined) throw new RangeError(`${plan.name} has no address`);
      return cleanUp.use(
        await dockerMachine({
          docker,
          plan,
          self,
          book,
          nameServers: servers,
          network,
          diskStore,
          shared,
          degrader: needs.has('link-quality') ? degrader : 'none',
          needs,
          imageOf,
          images,
          name: machineContainerName(run, self.name),
          labels,
          onLog,
          onContainer: (service, id) => containers.set(id, `${self.name}/${service}`),
        }),
      );
    }),
  );
  return { machines, clients };
}

const keepsData = ({ machines }: Topology): boolean =>
  machines.some(({ services }) => services.some(({ data }) => data.length > 0));

const wantsDisks = (needs: ReadonlySet<Capability>): boolean =>
  needs.has('disks') || needs.has('faulty-disks');

function imageTag(name: string, images: ReadonlyMap<string, string>): string {
  const tag = images.get(name);
  if (tag === undefined) throw new RangeError(`image ${name} was not set up`);
  return tag;
}

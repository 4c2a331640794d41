import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { plural } from '../../core/text/wording.ts';
import type { Capability } from '../../model/cluster/capability.ts';
import { noJournal } from '../../model/scenario/journal.ts';
import type { Cluster, Platform, ProvisionOptions } from '../../model/scenario/platform.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import { runLabels } from './api/labels.ts';
import { thisProcess } from './api/owner.ts';
import { removeRun } from './cleanup/leftovers.ts';
import { assertDataFolders } from './disks/data-folders.ts';
import { type DiskStore, startDiskStore } from './disks/store.ts';
import { fileWatch } from './disks/watch-files.ts';
import type { OpenOptions } from './driver.ts';
import { type DiskWatch, watchHostDisk } from './host/disk-latency.ts';
import { monitorDocker } from './host/monitor.ts';
import { collectGarbageNow, useRealTimePriority } from './host/real-time.ts';
import { hasOtherRuns } from './network/create.ts';
import type { LinkDegrader } from './network/machine-network.ts';
import type { Ready } from './setup/set-up.ts';

export type DockerPlatformOptions = Omit<Ready, 'base'> & OpenOptions;

/** What a platform gets to create the machines of one run. */
export interface Building
  extends ProvisionOptions,
    Pick<DockerPlatformOptions, 'docker' | 'images'> {
  readonly topology: Topology;
  readonly subnet: string | undefined;
  readonly labels: Readonly<Record<string, string>>;
  readonly imageOf: (name: string) => string;
  /** Undefined if the run needs no disks. */
  readonly diskStore: Promise<DiskStore> | undefined;
  readonly degrader: LinkDegrader;
  readonly isHostBusy: Platform['isBusy'];
  /** Called with the id of each container, and its name as `machine/service`. */
  readonly onContainer: (id: string, name: string) => void;
}

export type BuiltCluster = Pick<
  Cluster,
  | 'machines'
  | 'clients'
  | 'inspector'
  | 'playbook'
  | 'apply'
  | 'bringIn'
  | 'notes'
  | 'failedJobs'
  | 'confined'
  | 'fencingGap'
  | 'assertSupported'
  | 'bootNote'
  | 'hostSyncs'
>;
export type BuildCluster = (
  building: Building,
  cleanUp: AsyncDisposableStack,
) => Promise<BuiltCluster>;

/** A platform that creates its machines in Docker, and removes them after the run. */
export function dockerPlatform(
  options: DockerPlatformOptions,
  buildCluster: BuildCluster,
): Platform {
  const { docker, versions, keep } = options;
  const containers = new Map<string, string>();
  const monitor = monitorDocker({ docker, containers, hint: DOCKER_GONE_HINT });
  const failure = new AbortController();
  let disk: DiskWatch | undefined;
  return {
    versions,
    ...monitor,
    failed: failure.signal,
    vitals: () => ({ ...monitor.vitals(), diskWaitMaxMs: disk?.takeWaitMs() ?? null }),
    provision: async (topology, provisioning) => {
      collectGarbageNow();
      await using unfinished = new AsyncDisposableStack();
      unfinished.defer(() => removeRun(docker, provisioning.run));
      unfinished.use(useRealTimePriority());
      const cluster = await build(
        topology,
        { ...options, buildCluster, containers, failure, isHostBusy: monitor.isBusy },
        provisioning,
        unfinished,
      );
      const inMemory = wantsDisks(provisioning.needs) && options.diskStore !== 'disk';
      const watch = keepsData(topology) && !inMemory ? await watchHostDisk() : undefined;
      disk = watch;
      const built = unfinished.move();
      return {
        ...cluster,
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

const DOCKER_GONE_HINT =
  "See the Docker daemon's log. `blackstart clean` starts it again and removes what this run left behind.";

interface BuildOptions extends DockerPlatformOptions {
  readonly buildCluster: BuildCluster;
  /** Is filled with the names of services (machine/service) by container id. */
  readonly containers: Map<string, string>;
  readonly failure: AbortController;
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
): Promise<BuiltCluster> {
  const { docker, keep, images, diskStore: medium = 'memory' } = options;
  const { run, progress, needs } = provisioning;
  const labels = runLabels({ run, owner: thisProcess(), keep });
  const imageOf = (name: string) => imageTag(name, images);
  const plans = topology.machines.flatMap(({ services }) => services);
  await assertDataFolders(plans, { docker, imageOf, labels });
  const { length } = topology.machines;
  progress(`creating ${plural(length, 'machine')}`);
  const disks = needs.has('faulty-disks') ? 'faulty' : 'plain';
  const files = provisioning.files && fileWatch(docker, provisioning.files);
  const diskStore = wantsDisks(needs)
    ? startDiskStore({
        docker,
        run,
        image: imageOf('machine'),
        labels,
        medium,
        disks,
        topology,
        fileWatch: files,
        onFull: (error) => options.failure.abort(error),
      }).then((started) => cleanUp.use(started))
    : undefined;
  const building: Building = {
    ...provisioning,
    docker,
    images,
    topology,
    labels,
    imageOf,
    diskStore,
    subnet: options.subnet,
    isHostBusy: options.isHostBusy,
    degrader: needs.has('link-quality') ? (options.degrader ?? 'wire') : 'none',
    onContainer: (id, name) => {
      options.containers.set(id, name);
      files?.onContainer(id, name);
    },
  };
  const [built, store] = await allAfterSettled([
    options.buildCluster(building, cleanUp),
    diskStore,
  ]);
  return { ...built, hostSyncs: store?.hostSyncs };
}

const keepsData = ({ machines }: Topology): boolean =>
  machines.some(({ services }) => services.some(({ data }) => data.length > 0));

export const wantsDisks = (needs: ReadonlySet<Capability>): boolean =>
  needs.has('disks') || needs.has('faulty-disks');

function imageTag(name: string, images: ReadonlyMap<string, string>): string {
  const tag = images.get(name);
  if (tag === undefined) throw new RangeError(`image ${name} was not set up`);
  return tag;
}

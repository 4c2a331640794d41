import type Docker from 'dockerode';
import { monotonicClock } from '../../core/async/clock.ts';
import { withTimeout } from '../../core/async/within.ts';
import { HarnessError, messageOf } from '../../core/errors/errors.ts';
import { labels } from '../docker/labels.ts';
import { type OwnerState, ownerState } from '../docker/owner.ts';
import { detachLoops, type OwnedLoop, ownedLoops, ownerOfUnknown } from './loop-devices.ts';

const REMOVED_WITHIN_MS = 120_000;

/** The Docker resources that one run has left behind. */
export interface Leftovers {
  readonly run: string;
  readonly owner: OwnerState;
  readonly kept: boolean;
  /** The containers of its machines. */
  readonly containers: readonly string[];
  /** Its other containers, such as the disk store that holds the machines' disks. */
  readonly racks: readonly string[];
  readonly networks: readonly string[];
  readonly volumes: readonly string[];
  /** Names of the loop devices under its disks. */
  readonly loops: readonly string[];
}

/** Finds all Docker resources with our label, grouped by run. */
export async function findLeftovers(docker: Docker, run?: string): Promise<readonly Leftovers[]> {
  // List these first. The disk store is labelled before it attaches any, so the listing below has
  // their run.
  const loops = ownedLoops().filter((loop) => run === undefined || loop.run === run);
  const filters = { label: [run === undefined ? labels.run : `${labels.run}=${run}`] };
  const [containers, networks, volumes] = await Promise.all([
    docker.listContainers({ all: true, filters }),
    docker.listNetworks({ filters }),
    docker.listVolumes({ filters }),
  ]);
  const found = [
    ...containers.map(({ Id, Labels }) => ({
      kind: labels.machine in Labels ? 'containers' : 'racks',
      id: Id,
      marks: Labels,
    })),
    ...networks.map(({ Id, Labels }) => ({ kind: 'networks', id: Id, marks: Labels ?? {} })),
    ...volumes.Volumes.map(({ Name, Labels }) => ({ kind: 'volumes', id: Name, marks: Labels })),
  ];
  const runs = Map.groupBy(found, ({ marks }) => marks[labels.run] ?? '');
  const names = new Set([...runs.keys(), ...loops.map((loop) => loop.run)]);
  return [...names].map((name) => {
    const things = runs.get(name) ?? [];
    const own = loops.filter((loop) => loop.run === name);
    const ids = (kind: string) => things.filter((thing) => thing.kind === kind).map(({ id }) => id);
    return {
      run: name,
      owner:
        things.length === 0
          ? ownerOfUnknown(own)
          : ownerState(things[0]?.marks[labels.owner] ?? ''),
      kept: things.some(({ marks }) => marks[labels.keep] === 'yes'),
      containers: ids('containers'),
      racks: ids('racks'),
      networks: ids('networks'),
      volumes: ids('volumes'),
      loops: own.map(({ number }) => `loop${number}`),
    };
  });
}

/** Removes the resources of a run. It is not an error if some are already gone. */
export const removeLeftovers = (docker: Docker, remains: Leftovers): Promise<void> =>
  withTimeout(
    monotonicClock,
    removeInOrder(docker, remains),
    REMOVED_WITHIN_MS,
    `all of run ${remains.run} to be removed`,
  );

/**
 * Disks are unmounted while the disk store still responds. Networks are removed last, because their
 * labels name the run's owner. Without them, a concurrent clean-up would take the loop devices of a
 * live process for abandoned ones.
 */
async function removeInOrder(docker: Docker, remains: Leftovers): Promise<void> {
  const { run, containers, racks, networks, volumes } = remains;
  for (const group of [containers, racks]) {
    await Promise.all(
      group.map((id) => docker.getContainer(id).remove({ force: true, v: true }).catch(unlessGone)),
    );
  }
  // Remove the folder volumes before the disk that contains them.
  for (const name of volumes.toSorted().reverse()) {
    await docker.getVolume(name).remove().catch(unlessGone);
  }
  await detach(
    docker,
    ownedLoops().filter((loop) => loop.run === run),
  );
  await Promise.all(networks.map((id) => docker.getNetwork(id).remove().catch(unlessGone)));
}

/**
 * Detaches from a container of any version of the machine image. A run with disks has built one.
 */
async function detach(docker: Docker, loops: readonly OwnedLoop[]): Promise<void> {
  if (loops.length === 0) return;
  const images = await docker.listImages({ filters: { reference: ['blackstart/machine'] } });
  const [image] = images.flatMap(({ RepoTags: tags }) => tags ?? []);
  if (image !== undefined) return detachLoops(docker, loops, image);
  const left = loops.map(({ number }) => `loop${number}`).join(', ');
  throw new HarnessError('LOOP', `cannot detach ${left}: the machine image is missing`, {
    hint: 'Build it, then clean again: blackstart prepare, blackstart clean.',
  });
}

/** Removes everything of one run. */
export async function removeRun(docker: Docker, run: string): Promise<void> {
  for (const remains of await findLeftovers(docker, run)) await removeLeftovers(docker, remains);
}

/**
 * Removes the leftovers of runs whose process is dead. It never touches a run of a live process,
 * another host or another Docker daemon. A run kept for inspection is removed only on request.
 */
export async function removeAbandonedRuns(
  docker: Docker,
  { kept }: { readonly kept: 'remove' | 'leave' },
): Promise<readonly Leftovers[]> {
  const dead = (await findLeftovers(docker)).filter(({ owner }) => owner === 'dead');
  const due = dead.filter((remains) => kept === 'remove' || !remains.kept);
  for (const remains of due) await removeLeftovers(docker, remains);
  return due;
}

/** Ignores 404 (another clean-up was faster) and 409 (the removal is already in progress). */
function unlessGone(error: unknown): void {
  const status = error instanceof Error && 'statusCode' in error ? error.statusCode : undefined;
  if (status === 404) return;
  if (status === 409 && /already in progress/.test(messageOf(error))) return;
  throw error;
}

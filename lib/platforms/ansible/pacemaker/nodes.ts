import { monotonicClock } from '../../../core/async/clock.ts';
import {
  type ClusterManager,
  FENCE_DEVICES,
} from '../../../model/cluster/fencing/cluster-manager.ts';
import type { HealthCheck } from '../../../model/cluster/health-check.ts';
import { fenceDevicesAmong } from '../../docker/bmc/fence-devices.ts';
import type { Guest } from '../machines/guest.ts';
import { type ClusterStatus, runsPacemaker, statusAt } from './status.ts';

/** A machine that runs Pacemaker. */
export interface PacemakerNode extends Pick<ClusterStatus, 'movedUnits'> {
  readonly manager: ClusterManager;
  /** They are for the whole cluster, so only its first node has them. */
  readonly healthChecks: readonly HealthCheck[];
}

/** Resolves to undefined for a machine on which Pacemaker does not answer. */
export type FindNode = (
  guest: Guest,
  running: readonly string[],
) => Promise<PacemakerNode | undefined>;

/** Each status costs a machine several processes. */
const STATUS_EVERY_MS = 1_500;
const NO_STATUS = 'Pacemaker gives no status';

interface Cluster {
  /** By node name. */
  readonly guests: Map<string, Guest>;
  readonly manager: ClusterManager;
  ask(): Promise<ClusterStatus | undefined>;
}

/**
 * Finds Pacemaker nodes, and groups them by cluster. They share one status, because a node that reports no problem sees
 * all the others.
 */
export function pacemakerNodes(): FindNode {
  const clusters = new Map<string, Cluster>();
  return async (guest, running) => {
    const status = runsPacemaker(running) && (await statusAt(guest));
    if (!status) return undefined;
    const name = (await guest.exec(['crm_node', '--name'])).output.trim();
    const [first = name] = status.nodes;
    const cluster = clusters.getOrInsertComputed(first, () => newCluster());
    cluster.guests.set(name, guest);
    const { manager } = cluster;
    const movedUnits = await withTheirParts(status.movedUnits, guest);
    return { movedUnits, manager, healthChecks: name === first ? checksOf(cluster) : [] };
  };
}

/**
 * Resolves unit names to their ids and their parts. A name may be an alias, or stand for instances, as `postgresql`
 * does.
 */
async function withTheirParts(units: readonly string[], guest: Guest): Promise<readonly string[]> {
  if (units.length === 0) return [];
  const show = ['systemctl', 'show', '--value', '--property=Id,ConsistsOf', '--'];
  return (await guest.exec([...show, ...units])).output.match(/\S+/g) ?? [];
}

function newCluster(): Cluster {
  const guests = new Map<string, Guest>();
  let lacks: readonly string[] = [NO_STATUS];
  let dueAt = 0;
  const ask: Cluster['ask'] = async () => {
    for (const guest of guests.values()) {
      const status = guest.machine.power?.isOn() && (await statusAt(guest));
      if (status) return status;
    }
    return undefined;
  };
  const refresh = async (): Promise<void> => {
    dueAt = Number.POSITIVE_INFINITY;
    lacks = (await ask().catch(() => undefined))?.lacks ?? [NO_STATUS];
    dueAt = monotonicClock.now() + STATUS_EVERY_MS;
  };
  const manager: ClusterManager = {
    lacks: () => {
      if (monotonicClock.now() >= dueAt) void refresh();
      return lacks;
    },
    fenceDevices: () =>
      fenceDevicesAmong(
        [...guests.values()].map(({ machine, exec }) => ({
          machine: machine.name,
          exec,
          isNode: true,
        })),
      ),
  };
  return { guests, manager, ask };
}

function checksOf({ guests, ask }: Cluster): readonly HealthCheck[] {
  const checkOf = (
    part: string,
    of: (status: ClusterStatus) => readonly string[],
  ): HealthCheck => ({
    name: `pacemaker/${part}`,
    get needs() {
      return [...guests.values()].map(({ machine }) => `${machine.name}/pacemaker`);
    },
    check: async () => {
      const status = await ask();
      const problem = status === undefined ? NO_STATUS : of(status).join('; ');
      return problem === '' ? undefined : { problem, isStarting: status?.isIdle === false };
    },
  });
  return [
    checkOf('resources', ({ lacks }) => lacks),
    // This check is optional, because a fence device that a run cannot simulate is stopped from the start.
    Object.assign(
      checkOf(FENCE_DEVICES, (one) =>
        one.stoppedFenceDevices.map((id) => `${id} is stopped (docs/guides/fencing.md)`),
      ),
      { isOptional: true as const },
    ),
  ];
}

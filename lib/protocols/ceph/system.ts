import { z } from 'zod';
import { hasPower } from '../../core/cluster/machine.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { onceCaughtUp } from '../final-read.ts';
import { CONNECT_WITHIN_MS, type Members, type ProtocolSystem } from '../members.ts';
import { failedCheck, unreachable } from '../polling.ts';
import { ask, type CephAccess } from './access.ts';
import { cephBlocks } from './block.ts';
import { cephBulk } from './bulk.ts';
import { type ConnectedCluster, connectCluster } from './cluster.ts';
import { withNewClients } from './new-clients.ts';
import { cephObjects } from './objects.ts';
import type { CephOptions } from './options.ts';
import { describePools, OURS, poolsFor } from './pools.ts';
import { clusterRedundancy, observationOf, osdsUpOn } from './status.ts';

/** The monitors write each poll to their audit log. */
const POLL_MS = 1_000;

/** A user's Ceph cluster. Its nodes are the OSDs. */
export function cephSystem(members: Members, options: CephOptions): ProtocolSystem {
  const { name } = members;
  let connected: ConnectedCluster | undefined;
  const cluster = (): ConnectedCluster => {
    if (connected === undefined) throw new RangeError(`${name} has not been formed`);
    return connected;
  };
  const access = accessTo(cluster, members);
  const withOsds = members.nodes.map(({ machine }) => machine);
  const keeps = (machine: string): boolean => withOsds.includes(machine);
  const needingLogins = withNewClients(cluster);
  const assertGatewayWorks = async (): Promise<undefined> => {
    await cluster().gateway.assertRunning();
    await cluster().assertReadableKeys();
  };
  return {
    connect: async (machines, waiting) => {
      connected = await connectCluster({ members, options }, machines, waiting);
    },
    notes: () =>
      connected?.loaded().length
        ? [`the load of ${name} goes to ${describePools(connected.loaded())}`]
        : [],
    watch: (machine) => ({
      observe: async () =>
        connected
          ?.status()
          .then(
            (status) =>
              hasPower(machine) ? observationOf(machine.name, status, members) : unreachable,
            failedCheck,
          ) ?? unreachable,
      [Symbol.asyncDispose]: async () => undefined,
    }),
    product: async () => {
      const request = { do: 'command', command: { prefix: 'version' } };
      const schema = z.object({ version: z.string() });
      const { version } = await ask(cluster().gateway, request, schema, CONNECT_WITHIN_MS);
      return `Ceph ${/\d\S*/.exec(version)?.[0] ?? version}`;
    },
    minPollIntervalMs: POLL_MS,
    redundancy: clusterRedundancy,
    healthChecks: async () => [{ name: `${name}/gateway`, needs: [], check: assertGatewayWorks }],
    traffic: {
      includesPolls: false,
      count: () => copiesByMachine(cluster(), members).catch(() => new Map()),
    },
    bulk: cephBulk(access, keeps),
    dataModels: {
      objects: { ...needingLogins(cephObjects(access)), keeps },
      block: { ...needingLogins(cephBlocks(access)), keeps },
    },
  };
}

const accessTo = (cluster: () => ConnectedCluster, members: Members): CephAccess => ({
  gatewayOf: () => cluster().gateway,
  image: OURS,
  poolsFor: async (use) => {
    const chosen = await cluster().poolsFor(use);
    const pools = poolsFor(chosen, use);
    if (pools.length > 0) return pools;
    throw new UsageError(
      `${members.name}: expected a replicated pool for an RBD image, found ${describePools(chosen)}`,
      { hint: 'Add one to `pools`, or use the workload `objects`.' },
    );
  },
  osdsOn: (machine) =>
    onceCaughtUp({ machine }, async () => {
      const osds = osdsUpOn(machine, await cluster().status(), members);
      return osds.length > 0 ? { done: osds } : { state: 'none of its OSDs is up' };
    }),
});

/** A sample of where the objects are. A machine that no rule of the pools chooses carries no load. */
async function copiesByMachine(
  { gateway, loaded, status }: ConnectedCluster,
  members: Members,
): Promise<ReadonlyMap<string, number>> {
  const request = { do: 'locate', pools: poolsFor(loaded(), 'objects') };
  const copies = await ask(gateway, request, z.array(z.int()), CONNECT_WITHIN_MS);
  const now = await status();
  return new Map(
    members.nodes.map(({ machine }) => {
      const own = osdsUpOn(machine, now, members);
      return [machine, copies.filter((osd) => own.includes(osd)).length];
    }),
  );
}

import { z } from 'zod';
import type { Clock } from '../../core/async/clock.ts';
import { eventually, type PollResult } from '../../core/async/eventually.ts';
import { codeOf, messageOf, UsageError } from '../../core/errors/errors.ts';
import { shortList } from '../../core/text/wording.ts';
import { type Gateway, hasPower, type Machine } from '../../model/cluster/machine.ts';
import { type StartupWaitOptions, whileRunning } from '../../model/scenario/forming.ts';
import type { DataModel } from '../../model/scenario/system.ts';
import { onceCaughtUp } from '../final-read.ts';
import { CONNECT_WITHIN_MS, type Members, type ProtocolSystem } from '../members.ts';
import { failedCheck, unreachable } from '../polling.ts';
import { ask, type CephAccess, type PoolUse } from './access.ts';
import { cephBulk } from './bulk.ts';
import { cephBlocks, cephObjects } from './data-models.ts';
import { GATEWAY, type LaterLogins, logIn } from './login.ts';
import type { CephOptions } from './options.ts';
import { choosePools, type DumpedPool, describePools, OURS, poolsFor } from './pools.ts';
import {
  clusterRedundancy,
  HEALTH_STATES,
  observationOf,
  osdsUpOn,
  type Status,
  statusSchema,
} from './status.ts';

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
    states: { ...HEALTH_STATES, monitors: 'any' },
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

/**
 * Counts the copies of sample objects on each machine. A machine that no CRUSH rule of the pools selects carries no
 * load.
 */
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

const EVERY_MS = 1_000;
/**
 * A login counts as late after this time. It takes many round trips, but with a longer limit `until: served` could heal
 * a fault before a login is late.
 */
const WITHIN_MS = 3_000;

/**
 * Adds repeated logins of new clients to the load. A connected client knows all monitors, and needs none for a while,
 * but a new one needs `mon_host`, a quorum and its key. The first client of each workload counts as down while no login
 * succeeds. A single login may fail by chance, because librados tries only some of the addresses at a time.
 */
export function withNewClients(
  logins: () => Pick<LaterLogins, 'logInAgain' | 'readFiles'>,
): (model: DataModel) => DataModel {
  let startedAt = Number.NEGATIVE_INFINITY;
  /** The start of the first attempt after the last success. */
  let waitingSince: number | undefined;
  let refusal: string | undefined;
  const attempt = async (clock: Clock): Promise<void> => {
    startedAt = clock.now();
    waitingSince ??= startedAt;
    try {
      await logins().logInAgain();
      [waitingSince, refusal] = [undefined, undefined];
    } catch (error) {
      refusal = codeOf(error) === 'REFUSED' ? messageOf(error) : undefined;
    }
  };
  const isLate = (clock: Clock, withinMs: number): boolean => {
    if (clock.now() - startedAt >= EVERY_MS) void attempt(clock);
    return waitingSince !== undefined && clock.now() - waitingSince > withinMs;
  };
  return (model) => ({
    ...model,
    prepare: async (machines, settings) => {
      await logins().readFiles();
      await model.prepare(machines, settings);
    },
    open: (machines, options) => {
      const client = model.open(machines, options);
      if (options.clientIndex > 0) return client;
      return {
        ...client,
        invoke: async (operation) => {
          if (!isLate(options.clock, Math.max(WITHIN_MS, options.timeoutMs)))
            return client.invoke(operation);
          const message = `a new client cannot connect: ${refusal ?? 'no quorum answers at mon_host'}`;
          return { type: 'fail', error: { code: 'NO_NEW_CLIENT', message } };
        },
      };
    },
  });
}

/** A user's cluster, to which a gateway is connected. */
interface ConnectedCluster extends LaterLogins {
  readonly gateway: Gateway;
  /** The pools for a use. They are chosen at the first call, so that pools created by setup steps are included. */
  poolsFor(use: PoolUse): Promise<readonly DumpedPool[]>;
  /** The pools that the workloads use. */
  loaded(): readonly DumpedPool[];
  /** Rejects without a quorum. Calls at the same time share one request. */
  status(): Promise<Status>;
}

/** Starts the gateway, logs in, and waits for the OSDs and the pools. */
async function connectCluster(
  { members, options }: { readonly members: Members; readonly options: CephOptions },
  machines: readonly Machine[],
  waiting: StartupWaitOptions,
): Promise<ConnectedCluster> {
  const { startGateway } = machines.find((one) => one.startGateway) ?? {};
  if (startGateway === undefined) throw new RangeError('this platform starts no gateways');
  const gateway = await startGateway({ ...GATEWAY, name: members.name });
  const logins = await logIn({ ...options, members, gateway }, waiting);
  let pending: Promise<Status> | undefined;
  const status = (): Promise<Status> => {
    pending ??= ask(gateway, { do: 'status' }, statusSchema, CONNECT_WITHIN_MS).finally(() => {
      pending = undefined;
    });
    return pending;
  };
  const command = (words: object): Promise<unknown> =>
    ask(gateway, { do: 'command', command: words }, z.unknown(), CONNECT_WITHIN_MS);
  const poll = async (): Promise<PollResult<true>> => {
    const now = await status();
    const empty = members.nodes.find(({ machine }) => osdsUpOn(machine, now, members).length === 0);
    if (empty !== undefined) return { state: `no OSD of ${empty.machine} is up` };
    const names = now.pools.map(({ pool_name: name }) => name);
    const missing = options.pools?.find((name) => !names.includes(name));
    if (missing !== undefined)
      return { state: `there is no pool ${missing}; found ${shortList(names) || 'none'}` };
    if (choosePools(now.pools, options.pools).length > 0) return { done: true };
    // The cluster's own defaults decide its rule and its sizes.
    await command({ prefix: 'osd pool create', pool: OURS });
    await command({ prefix: 'osd pool application enable', pool: OURS, app: 'rbd' });
    return { state: 'there is no pool' };
  };
  const what = `${members.name} has its OSDs and pools`;
  await whileRunning(what, poll, { ...waiting, everyMs: 500 });
  const chosen = new Map<PoolUse, readonly DumpedPool[]>();
  return {
    ...logins,
    gateway,
    status,
    poolsFor: async (use) => {
      const choose = async () => ({ done: choosePools((await status()).pools, options.pools) });
      const pools = chosen.get(use) ?? (await eventually(what, choose, waiting));
      chosen.set(use, pools);
      return pools;
    },
    loaded: () => chosen.get('objects') ?? chosen.get('block') ?? [],
  };
}

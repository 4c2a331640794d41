import { z } from 'zod';
import { eventually, type PollResult } from '../../core/async/eventually.ts';
import type { Gateway, Machine } from '../../core/cluster/machine.ts';
import { type StartupWaitOptions, whileRunning } from '../../core/model/forming.ts';
import { shortList } from '../../core/text/short-list.ts';
import { CONNECT_WITHIN_MS, type Members } from '../members.ts';
import { ask, type PoolUse } from './access.ts';
import { GATEWAY, type LaterLogins, logIn } from './login.ts';
import type { CephOptions } from './options.ts';
import { choosePools, type DumpedPool, OURS } from './pools.ts';
import { osdsUpOn, type Status, statusSchema } from './status.ts';

/** A user's cluster, to which a gateway is connected. */
export interface ConnectedCluster extends LaterLogins {
  readonly gateway: Gateway;
  /** Chosen at the first call for each use, so that the workloads get those of the setup steps too. */
  poolsFor(use: PoolUse): Promise<readonly DumpedPool[]>;
  /** Those that the workloads have got. */
  loaded(): readonly DumpedPool[];
  /** Rejects without a quorum. Calls at the same time share one request. */
  status(): Promise<Status>;
}

/** Starts the gateway, logs in, and waits for the OSDs and the pools. */
export async function connectCluster(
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

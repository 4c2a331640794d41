import { z } from 'zod';
import { hasPower, type Machine } from '../../core/cluster/machine.ts';
import { sum } from '../../core/lists.ts';
import type { Observation, Redundancy, Watcher } from '../../core/model/system.ts';
import { connectJsonLines, type JsonConnection } from '../../protocols/gateway/json-lines.ts';
import { requestGateway } from '../../protocols/gateway/request.ts';
import { pollOver, unreachable } from '../../protocols/polling.ts';
import { CLIENT_MACHINE, GATEWAY_PORT, hasMonitor, MON_STATUS_PORT } from './constants.ts';

const monSchema = z.object({
  state: z.string(),
  election_epoch: z.int(),
  quorum: z.array(z.int()),
  monmap: z.object({ mons: z.array(z.object({ rank: z.int(), name: z.string() })) }),
});

const healthSchema = z.object({
  quorum: z.array(z.string()),
  manager: z.boolean(),
  osds: z.object({ num_osds: z.int(), num_up_osds: z.int(), num_in_osds: z.int() }),
  pgs: z.object({
    num_pgs: z.int(),
    num_pg_by_state: z.array(z.object({ name: z.string(), num: z.int() })),
  }),
});

/**
 * Polls one machine. A cluster machine reports the role of its monitor (primary for the leader,
 * replica for a peon) and the members of its quorum. The client machine reports the status of OSDs
 * (from the monitors) and of placement groups (from the active manager).
 */
export function watchCeph(machine: Machine): Watcher {
  const poll = (port: number, ask: (connection: JsonConnection) => Promise<Observation>): Watcher =>
    pollOver((withinMs) => connectJsonLines(machine, port, withinMs), ask, { ifLost: 'reconnect' });
  if (machine.name === CLIENT_MACHINE) {
    return poll(GATEWAY_PORT, async (gateway) =>
      healthOf(await requestGateway(gateway, { do: 'health' }, healthSchema)),
    );
  }
  if (!hasMonitor(machine.name)) return watchOsdHost(machine);
  return poll(MON_STATUS_PORT, async (monitor) => roleOf(monSchema.parse(await monitor.ask({}))));
}

/** A machine without a monitor has no role. The monitors report whether its OSDs are up. */
const watchOsdHost = (machine: Machine): Watcher => ({
  observe: async () => ({ ...unreachable, reachable: hasPower(machine) }),
  [Symbol.asyncDispose]: async () => undefined,
});

/**
 * Converts mon_status to an observation. A monitor outside a quorum (probing, electing …) has no
 * role and no members.
 */
export function roleOf({ state, election_epoch, quorum, monmap }: z.infer<typeof monSchema>) {
  const role = state === 'leader' ? 'primary' : state === 'peon' ? 'replica' : 'none';
  const inQuorum = monmap.mons.filter(({ rank }) => quorum.includes(rank));
  return {
    reachable: true,
    role,
    members: role === 'none' ? [] : inQuorum.map(({ name }) => name),
    state: { monitor: state, epoch: election_epoch },
  } as const satisfies Observation;
}

/** Converts the cluster health to an observation of the client machine. */
export function healthOf({ quorum, manager, osds, pgs }: z.infer<typeof healthSchema>) {
  const states = pgs.num_pg_by_state.map(({ name, num }) => `${num} ${name}`);
  const clean = pgs.num_pg_by_state.filter(({ name }) => isClean(name));
  return {
    reachable: true,
    role: 'none',
    members: [],
    catchingUp: sum(clean, ({ num }) => num),
    state: {
      quorum: quorum.length,
      manager,
      osds: osds.num_osds,
      up: osds.num_up_osds,
      in: osds.num_in_osds,
      placementGroups: pgs.num_pgs,
      clean: sum(clean, ({ num }) => num),
      states: states.join(', '),
    },
  } as const satisfies Observation;
}

/** Background activities that do not reduce the health of an active+clean placement group. */
const HOUSEKEEPING = new Set(['scrubbing', 'deep', 'snaptrim', 'snaptrim_wait']);

/**
 * Whether a placement group is healthy. `active+clean+laggy`, for example, is not: it waits for a
 * lease and serves no I/O.
 */
function isClean(state: string): boolean {
  const words = state.split('+');
  const others = words.filter((word) => word !== 'active' && word !== 'clean');
  return (
    words.includes('active') &&
    words.includes('clean') &&
    others.every((word) => HOUSEKEEPING.has(word))
  );
}

/**
 * Redundancy is full if all monitors are in one quorum, all OSDs are up and in, and all placement
 * groups are active and clean. A manager that has just started reports no placement groups, which
 * does not count as clean.
 */
export function cephRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const monitors = [...observations].filter(([name]) => hasMonitor(name));
  const leaders = monitors.filter(([, { role }]) => role === 'primary');
  const together = monitors.filter(
    ([, { role, members }]) => role !== 'none' && members.length === monitors.length,
  );
  const quorum = `${together.length} of ${monitors.length} monitors in a full quorum`;
  const health = observations.get(CLIENT_MACHINE);
  if (health === undefined || !health.reachable) {
    return { full: false, detail: `${quorum}; status of OSDs and placement groups unknown` };
  }
  const { osds, up, in: taking, placementGroups, clean, states } = health.state;
  const others = clean === placementGroups ? '' : ` (${states})`;
  return {
    full:
      together.length === monitors.length &&
      leaders.length === 1 &&
      up === osds &&
      taking === osds &&
      placementGroups !== 0 &&
      clean === placementGroups,
    detail: `${quorum}; ${up} of ${osds} OSDs up, ${taking} in; ${clean} of ${placementGroups} placement groups clean${others}`,
  };
}

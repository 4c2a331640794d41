import { z } from 'zod';
import { parseAnswer } from '../../../core/errors/unreadable-answer.ts';
import { hasPower, type Machine } from '../../../model/cluster/machine.ts';
import type { Observation, Redundancy, States, Watcher } from '../../../model/scenario/system.ts';
import {
  HEALTH_STATES,
  healthOf,
  healthSchema,
  redundancyOf,
} from '../../../protocols/ceph/status.ts';
import {
  connectJsonLines,
  type JsonConnection,
  requestGateway,
} from '../../../protocols/gateway.ts';
import { pollOver, unreachable } from '../../../protocols/polling.ts';
import { CLIENT_MACHINE, GATEWAY_PORT, hasMonitor, MON_STATUS_PORT } from './constants.ts';

const monSchema = z.object({
  state: z.string(),
  election_epoch: z.int(),
  quorum: z.array(z.int()),
  monmap: z.object({ mons: z.array(z.object({ rank: z.int(), name: z.string() })) }),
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
  return poll(MON_STATUS_PORT, async (monitor) => {
    const answer = await monitor.ask({});
    // This is how images/ceph/mon-status.py reports a monitor that is down.
    const { error } = Object(answer);
    if (error !== undefined) throw new Error(error);
    return roleOf(parseAnswer('mon_status', answer, monSchema));
  });
}

export const CEPH_STATES: States = {
  monitor: ['leader', 'peon', 'probing', 'electing', 'synchronizing', 'shutdown'],
  epoch: 'any',
  ...HEALTH_STATES,
};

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

/** Each monitor reports its own quorum, and the client machine the rest. */
export function cephRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const monitors = [...observations].filter(([name]) => hasMonitor(name));
  const leaders = monitors.filter(([, { role }]) => role === 'primary');
  const together = monitors.filter(
    ([, { role, members }]) => role !== 'none' && members.length === monitors.length,
  );
  const health = observations.get(CLIENT_MACHINE);
  return redundancyOf(
    {
      full: together.length === monitors.length && leaders.length === 1,
      detail: `${together.length} of ${monitors.length} monitors in a full quorum`,
    },
    health?.reachable ? health.state : undefined,
  );
}

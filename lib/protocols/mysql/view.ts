import type { Observation, Redundancy } from '../../model/scenario/system.ts';
import { anyValueOf, type States } from '../../model/scenario/system.ts';
import { type LagTracker, lagTracker } from '../lag.ts';
import type { Members } from '../members.ts';
import { allUp } from '../polling.ts';
import type { Server } from '../servers.ts';
import type { SqlConnection } from './connection.ts';
import {
  absenceOf,
  countOfGroup,
  fetchGroupStatus,
  type GroupStatus,
  groupObservation,
  groupRedundancy,
} from './group-status.ts';
import { fetchReplication, replicaHealth } from './replication.ts';
import {
  fetchSqlStatus,
  type GaleraStatus,
  isWriter,
  type ReplicationStatus,
  type SqlStatus,
} from './status.ts';

/** Turns the statuses of a cluster's servers into observations and redundancy. */
export interface SqlView {
  /**
   * Fetches a server's status. A former group member is still treated as one, because after a restart it may be
   * writable and have none of the group's settings.
   */
  fetch(sql: SqlConnection, machine: string): Promise<SqlStatus>;
  isInGroup(machine: string): boolean;
  observe(machine: string, status: SqlStatus): Observation;
  redundancy(observations: ReadonlyMap<string, Observation>): Redundancy;
}

/** A shorter pause between two polls is ordinary flow control under load. */
const PAUSED_MS = 25;

interface SqlMembers extends Pick<Members, 'changes'> {
  readonly nodes: readonly Pick<Server, 'machine'>[];
}

/**
 * The addresses that Galera lists may be `AUTO` or unknown names, so members are derived from the
 * views: two nodes overlap if they report the same view, or if both components together would have
 * more voters than there are.
 */
export function sqlView(
  { nodes, changes }: SqlMembers,
  tracker: LagTracker = lagTracker(),
): SqlView {
  const views = new Map<string, GaleraStatus>();
  // An arbitrator votes, and is no node.
  let arbitrators = 0;
  const group = new Map<string, GroupStatus>();
  const isInGroup = (machine: string): boolean => group.has(machine);
  // The host names that members report need not be known in the project.
  const machineWith = ({ id }: { readonly id: string }): string =>
    [...group].find(([, other]) => other.id === id)?.[0] ?? id;
  /**
   * Whether a member lags. It receives every write or is expelled, but it may stop applying them, for example behind a
   * lock.
   */
  const lagOf = (
    machine: string,
    { applied }: Pick<GroupStatus, 'applied'>,
    peers: readonly Pick<GroupStatus, 'applied'>[],
  ): { readonly lags?: true } => {
    if (applied === undefined) return {};
    const received = Math.max(...peers.map((one) => one.applied ?? 0));
    tracker.wrote(machine, received);
    return tracker.lags(machine, machine, { received, applied }) ? { lags: true } : {};
  };
  let hasReplicas = false;
  return {
    isInGroup,
    fetch: async (sql, machine) => {
      if (!isInGroup(machine)) return fetchSqlStatus(sql);
      const member = await fetchGroupStatus(sql);
      const status = member.serves ? { ...member, applied: await countOfGroup(sql) } : member;
      return hasReplicas ? { ...status, replication: await fetchReplication(sql) } : status;
    },
    observe: (machine, status) => {
      for (const known of [views, group])
        for (const name of known.keys())
          if (!nodes.some((one) => one.machine === name)) known.delete(name);
      if (status.kind === 'group') {
        group.set(machine, status);
        const { serverId = '', written } = status.replication ?? {};
        if (written !== undefined) tracker.wrote(serverId, written);
        const seen = groupObservation(status, machineWith);
        return {
          ...seen,
          state: { ...seen.state, ...lagOf(machine, status, [...group.values()]) },
          ...absenceOf(status, [...group.values()]),
        };
      }
      if (status.kind === 'replication') {
        hasReplicas ||= status.hasSource === true;
        return observationOf(machine, status, tracker);
      }
      const { serves, state, size, view, catchingUp, isDonor, pausedMs = 0 } = status;
      const isPaused = pausedMs - (views.get(machine)?.pausedMs ?? pausedMs) >= PAUSED_MS;
      views.set(machine, status);
      // A view may still have a node that was just retired.
      if (!changes?.hasAny()) arbitrators = Math.max(arbitrators, size - nodes.length);
      const voters = Math.max(nodes.length + arbitrators, size);
      const together = [...views].filter(
        ([name, other]) =>
          name === machine || other.size + size > voters || (size > 1 && other.view === view),
      );
      const members = size === voters ? [...views.keys()] : together.map(([name]) => name);
      const peers = [...views.values()].filter((other) => other.view === view);
      return {
        reachable: true,
        role: serves ? 'primary' : 'none',
        members: members.toSorted(),
        ...(catchingUp !== undefined && { catchingUp }),
        ...(isDonor && { isDonor }),
        state: {
          state,
          size,
          ...lagOf(machine, status, peers),
          ...(isPaused && { flowControl: 'pauses writes' }),
        },
      };
    },
    redundancy: (observations) => {
      if (group.size > 0) {
        const isHidden = group.values().some(({ reached }) => reached === undefined);
        return {
          ...groupRedundancy(observations, isInGroup, problemBesideGroup),
          ...(isHidden && { known: false }),
        };
      }
      // An arbitrator may have been retired too. Galera does not count one that has left.
      const voters = nodes.length + (changes?.hasAny() ? 0 : arbitrators);
      return views.size === 0
        ? replicationRedundancy(observations)
        : galeraRedundancy(observations, voters);
    },
  };
}

function galeraRedundancy(
  observations: ReadonlyMap<string, Observation>,
  voters: number,
): Redundancy {
  const seen = [...observations.values()];
  const sizes = seen.flatMap(({ role, state }) =>
    role === 'primary' ? Number(state['size']) : [],
  );
  const absent = voters - Math.min(voters, ...sizes);
  return {
    full: sizes.length === seen.length && absent === 0 && !seen.some(({ state }) => state['lags']),
    detail: [
      `${sizes.length} of ${seen.length} nodes synced`,
      ...(absent === 0 ? [] : [`${absent} of ${voters} voters absent`]),
      ...[...observations].flatMap(([name, { reachable, role, state }]) => {
        if (reachable && role === 'none') return `${name} is ${state['state']}`;
        if (state['lags']) return `${name} has stopped applying`;
        return state['size'] === 1 && sizes.length > 1 ? `${name} is a cluster of its own` : [];
      }),
    ].join(', '),
  };
}

/** A group may have asynchronous replicas. */
function problemBesideGroup({ state: { link, problem } }: Observation): string | undefined {
  if (link !== 'up' && link !== 'down') return 'is not in the group, and is not seen to replicate';
  return problem === undefined ? undefined : `does not replicate: ${problem}`;
}

function observationOf(
  machine: string,
  status: ReplicationStatus,
  tracker: LagTracker,
): Observation {
  const { readOnly, link, replication } = status;
  const { problem = status.problem, ...progress } = replication
    ? replicaHealth(tracker, machine, replication)
    : {};
  const role =
    link === 'forbidden' && !readOnly ? 'unknown' : isWriter(status) ? 'primary' : 'replica';
  return {
    reachable: true,
    role,
    members: [machine],
    ...progress,
    state: { readOnly, link, ...(problem !== undefined && { problem }) },
  };
}

/** Servers that replicate from each other have no primary. */
function replicationRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const seen = [...observations.values()];
  if (seen.some(({ state }) => state['link'] === 'forbidden')) return allUp(observations);
  const primaries = seen.filter(({ role }) => role === 'primary').length;
  const following = seen.filter(
    ({ role, state }) => role === 'replica' && state['link'] === 'up' && !state['problem'],
  ).length;
  const writable = seen.some(({ state }) => state['readOnly'] === false);
  const problems = [...observations].flatMap(([name, { state }]) => {
    if (state['problem'] !== undefined) return `; ${name}: ${state['problem']}`;
    if (state['link'] !== 'none') return [];
    if (state['readOnly']) return `; ${name} is read-only, and has no source`;
    return primaries > 1 ? `; ${name} has no source` : [];
  });
  return {
    full: writable && primaries <= 1 && primaries + following === seen.length,
    detail: `${primaries} of ${seen.length} nodes are primary, and ${following} replicate${problems.join('')}`,
  };
}

/** What its observations can have in their state. */
export const MYSQL_STATES: States = {
  state: [
    // Galera's wsrep_local_state_comment.
    ...[
      'Synced',
      'Donor/Desynced',
      'Joining*',
      'Joined',
      'Waiting*',
      'Initialized',
      'Inconsistent',
      'Destroyed',
      'Undefined',
      '',
    ],
    // Group Replication.
    ...[
      'ONLINE',
      'RECOVERING',
      'OFFLINE',
      'ERROR',
      'UNREACHABLE',
      'without a majority',
      'not online with a majority',
    ],
  ],
  link: ['none', 'up', 'down', 'forbidden'],
  readOnly: ['true', 'false'],
  lags: ['true'],
  flowControl: ['pauses writes'],
  ...anyValueOf('size', 'problem'),
};

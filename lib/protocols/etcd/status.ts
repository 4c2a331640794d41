import { z } from 'zod';
import { messageOf } from '../../core/errors/errors.ts';
import { parseAnswer, rethrowOfQuery } from '../../core/errors/unreadable-answer.ts';
import type { Observation, Redundancy } from '../../core/model/system.ts';
import { describeUnreachable } from '../../core/text/refusals.ts';
import { type LagTracker, lagTracker } from '../lag.ts';
import type { Server } from '../servers.ts';
import type { Etcd } from './connection.ts';
import { isForbidden } from './errors.ts';

const STATUS = 'Maintenance.Status';

/** Protocol Buffers give every other field a default. */
const statusSchema = z.object({
  header: z.object({ member_id: z.string(), cluster_id: z.string() }),
});

const isUnimplemented = (thrown: unknown): boolean => /\bUNIMPLEMENTED\b/.test(messageOf(thrown));

/** Returns the poll of the members of one system. */
export function memberObserver(
  tracker: LagTracker = lagTracker(),
): (etcd: Etcd, node: Server) => Promise<Observation> {
  const machines = new Map<string, string>();
  const observe = async (etcd: Etcd, { machine }: Server): Promise<Observation> => {
    const status = await etcd.maintenance.status().catch(rethrowOfQuery(STATUS, isUnimplemented));
    const { leader, raftIndex, raftAppliedIndex, raftTerm, errors } = status;
    const { member_id: id, cluster_id: cluster } = parseAnswer(STATUS, status, statusSchema).header;
    // A node that was restored into a cluster of its own is not the member that its old leader lists.
    for (const [member, name] of machines) if (name === machine) machines.delete(member);
    machines.set(`${cluster}/${id}`, machine);
    // Before etcd 3.4, a member does not report what it has applied.
    const [received, applied] = [Number(raftIndex), Number(raftAppliedIndex) || Number(raftIndex)];
    if (leader === id) tracker.wrote(cluster, received);
    const lags = tracker.lags(machine, cluster, { received, applied });
    // A deposed leader still lists the new one. That is no split brain, because it cannot commit.
    const { members = [] } = leader === id ? await etcd.cluster.memberList({}) : {};
    const peers = members
      .filter(({ ID }) => ID !== id)
      .map(({ ID }) => machines.get(`${cluster}/${ID}`) ?? ID);
    return {
      reachable: true,
      role: leader === id ? 'primary' : leader === '0' ? 'none' : 'replica',
      members: [machine, ...peers].toSorted(),
      ...(lags && { catchingUp: applied }),
      state: {
        cluster,
        id,
        leader,
        term: Number(raftTerm),
        index: received,
        ...(lags && { lags }),
        errors: errors.join(', ').trim(),
      },
    };
  };
  return (etcd, node) =>
    observe(etcd, node).catch((error: unknown) => {
      if (!isForbidden(error)) throw error;
      return { reachable: true, role: 'unknown', members: [], state: {} };
    });
}

/** Full if the nodes are all the members of one cluster, and follow one leader without an alarm. */
export function etcdRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const leaders = [...observations].filter(([, { role }]) => role === 'primary');
  const [first, other] = leaders;
  if (first === undefined) return { full: false, detail: 'no leader' };
  if (other !== undefined) {
    const names = leaders.map(([name]) => name).join(', ');
    const areApart = new Set(leaders.map(([, { state }]) => state['cluster'])).size > 1;
    const why = areApart ? '; they are separate clusters, so check --initial-cluster' : '';
    return { full: false, detail: `several leaders: ${names}${why}` };
  }
  const [leader, { members, state: led }] = first;
  const problems = [...observations].flatMap(([name, { reachable, state }]) => {
    if (!reachable) return `${name} ${describeUnreachable(observations.get(name))}`;
    if (state['cluster'] !== led['cluster'] || state['leader'] !== led['id'])
      return `${name} does not follow ${leader}`;
    if (state['errors']) return `${name} reports ${state['errors']}`;
    return state['lags'] ? `${name} lags behind` : [];
  });
  if (members.length !== observations.size)
    problems.push(
      `expected ${observations.size} members, as in \`nodes\`, found ${members.length}: ${members.join(', ')}`,
    );
  return {
    full: problems.length === 0,
    detail: problems.join('; ') || `all members follow ${leader}`,
  };
}

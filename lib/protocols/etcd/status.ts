import { z } from 'zod';
import { messageOf } from '../../core/errors/errors.ts';
import { parseAnswer, rethrowOfQuery } from '../../core/errors/unreadable-answer.ts';
import { describeUnreachable } from '../../core/text/refusals.ts';
import type { Host } from '../../model/cluster/machine.ts';
import type { Observation, Redundancy } from '../../model/scenario/system.ts';
import { anyValueOf, type States } from '../../model/scenario/system.ts';
import type { Connector } from '../connector.ts';
import { onceCaughtUp, withProgress } from '../final-read.ts';
import { type LagTracker, lagTracker } from '../lag.ts';
import { type Server, serverOn } from '../servers.ts';
import type { Etcd } from './connection.ts';
import { isForbidden, isFromLearner } from './errors.ts';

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
    // Forget the machine's old member id. A node that was restored into a separate cluster is not the member that its
    // old leader lists.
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

/** Runs `work` on a member once it has applied all that is committed. Its reads must be serializable. */
export type OnCaughtUp = <T>(machine: Host, work: (etcd: Etcd) => Promise<T>) => Promise<T>;

/** @param key any key that the user may read */
export function caughtUpReader(
  nodes: readonly Server[],
  use: Connector<Etcd>['use'],
  key: Buffer,
): OnCaughtUp {
  /**
   * Waits until a member has caught up, by a linearizable read. A learner refuses such a read, so it is asked for a
   * revision instead, which it refuses until it has it.
   */
  const catchUp = ({ kv }: Etcd, inRun: Host): Promise<unknown> =>
    kv.range({ key }).catch(async (error: unknown) => {
      if (!isFromLearner(error)) throw error;
      const { header } = await Promise.any(
        nodes.map((one) => use(one, inRun, (peer) => peer.kv.range({ key }))),
      );
      return kv.range({ key, serializable: true, revision: header.revision });
    });
  return (machine, work) => {
    const node = serverOn(nodes, machine);
    return onceCaughtUp(node, () => {
      const attempt = use(node, machine, async (etcd) => {
        await catchUp(etcd, machine);
        return { done: await work(etcd) };
      });
      return withProgress(attempt, () => use(node, machine, fetchRevision));
    });
  };
}

const fetchRevision = async ({ maintenance }: Etcd): Promise<number> =>
  Number((await maintenance.status()).header.revision);

/** What its observations can have in their state. */
export const ETCD_STATES: States = {
  lags: ['true'],
  ...anyValueOf('cluster', 'id', 'leader', 'term', 'index', 'errors'),
};

import { isDeepStrictEqual } from 'node:util';
import { monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import type { Observation, Redundancy, Watcher } from '../../core/model/system.ts';
import { plural } from '../../core/text/plural.ts';
import { failedCheck, unreachable } from '../polling.ts';
import { viewCluster } from './cluster-view.ts';
import {
  type ClusterStatus,
  fetchClusterStatus,
  fetchQueueStatus,
  type ManagementApi,
  type QueueStatus,
} from './node-status.ts';
import { pausesWithinMs } from './pause-time.ts';
import { type QuorumLog, viewQuorumLog } from './quorum-log.ts';

/** A node that does not respond within this time counts as unreachable. */
const POLL_TIMEOUT_MS = 500;

/**
 * Polls one node through its management API. The node is primary while it has the queue's leader
 * and, for a quorum queue, a majority of the members. It then acts on behalf of all nodes that have
 * a copy.
 */
export function watchNode(machine: string, api: ManagementApi, nodes: number): Watcher {
  const cluster = viewCluster(() => fetchClusterStatus(api), { clock: monotonicClock, nodes });
  let log: QuorumLog | undefined;
  // Only the leader's view counts for redundancy, so only its node is asked for the members' positions.
  const withPositions = (queue: QueueStatus | undefined): QueueStatus | undefined => {
    const leadsQuorum = queue !== undefined && queue.voters > 1 && queue.leader === machine;
    log = leadsQuorum ? (log ?? viewQuorumLog(api, monotonicClock)) : undefined;
    return queue && { ...queue, ...log?.take(queue) };
  };
  let before: QueueStatus | undefined;
  let waiting = false;
  let aloneSince: number | undefined;
  let pauseMs: number | undefined;
  const ask = async (): Promise<QueueStatus | undefined> => {
    waiting = true;
    return fetchQueueStatus(api).finally(() => {
      waiting = false;
    });
  };
  return {
    observe: async () => {
      if (waiting) {
        await monotonicClock.sleep(POLL_TIMEOUT_MS / 5);
        return unreachable;
      }
      const answer = await within(monotonicClock, POLL_TIMEOUT_MS, ask()).catch(failedCheck);
      if (answer === 'late' || !('value' in answer)) {
        cluster.inconclusiveReason();
        log?.missedPoll();
        return answer === 'late' ? unreachable : answer;
      }
      const { value: queue } = answer;
      if (!isDeepStrictEqual(queue, before)) cluster.inconclusiveReason();
      before = queue;
      const seen = cluster.take();
      const observed = observationOf(machine, withPositions(queue), seen);
      const unreadable = cluster.unreadable() ?? log?.unreadable();
      const found = { ...observed, ...(unreadable && { unreadable }) };
      // A cluster status from before the queue changed does not show whether the node is isolated
      // now.
      const current = cluster.isCurrent() ? seen : undefined;
      if (queue === undefined || !isIsolatedLeader(found, queue, current, nodes)) {
        aloneSince = undefined;
        return found;
      }
      const now = monotonicClock.now();
      aloneSince ??= now;
      // The node is asked only now, because that takes a second of CPU time.
      if (pauseMs === undefined) {
        pauseMs = Number.POSITIVE_INFINITY;
        void pausesWithinMs(api).then((ms) => {
          pauseMs = ms;
        });
      }
      return now - aloneSince < pauseMs
        ? { ...found, role: 'unknown', isSteppingDown: true }
        : found;
    },
    [Symbol.asyncDispose]: async () => undefined,
  };
}

/** Converts a node's responses to an observation. */
export function observationOf(
  self: string,
  queue: QueueStatus | undefined,
  cluster: ClusterStatus | undefined,
): Observation {
  const state = {
    running: cluster?.running.join(' ') ?? null,
    partitioned: cluster?.partitioned.join(' ') ?? null,
    ...(cluster?.ram && { ram: cluster.ram.join(' ') }),
    leader: queue?.leader ?? null,
    copies: queue?.copies.join(' ') ?? null,
    synchronised: queue?.synchronised.join(' ') ?? null,
    ...(queue?.voters ? { voters: queue.voters } : {}),
    ...(queue?.lacksPositions && { lacksPositions: true }),
  };
  const known = {
    reachable: true,
    state,
    ...(cluster?.retired && { retiredVoters: cluster.retired }),
  };
  if (queue === undefined) return { ...known, role: 'none', members: [] };
  const decides = queue.copies.length > queue.voters / 2;
  return {
    ...known,
    role: roleOf(self, queue, decides),
    members: queue.copies,
    ...(queue.catchingUp !== undefined && { catchingUp: queue.catchingUp }),
  };
}

function roleOf(
  self: string,
  { leader, copies }: QueueStatus,
  decides: boolean,
): Observation['role'] {
  if (leader === self) return decides ? 'primary' : 'none';
  return copies.includes(self) ? 'replica' : 'none';
}

/**
 * Whether a node leads the rest of a mirrored queue and sees no majority of the nodes. With
 * pause_minority it usually stops soon, and its open channels confirm nothing until then (RabbitMQ's
 * rabbit_node_monitor, pause_partition_guard), so it is not a primary. It is one if it keeps running,
 * or if it confirms a message on a new channel.
 */
export function isIsolatedLeader(
  { role }: Pick<Observation, 'role'>,
  { copies, isMirrored }: QueueStatus,
  seen: ClusterStatus | undefined,
  nodes: number,
): boolean {
  const isMajority = (some: readonly string[]): boolean => some.length > nodes / 2;
  return (
    role === 'primary' &&
    isMirrored &&
    !isMajority(copies) &&
    (seen === undefined || !isMajority(seen.running))
  );
}

/**
 * Redundancy is full if every node sees all others, the queue has one leader, and every copy is
 * synchronised. There can be more copies than requested if default_queue_type turns a queue without
 * a type into a quorum queue.
 */
export const rabbitmqRedundancy =
  (copies: number) =>
  (observations: ReadonlyMap<string, Observation>): Redundancy => {
    const nodes = [...observations.values()];
    // A broker may serve everything else while this query hangs.
    if (!nodes.some(({ reachable }) => reachable))
      return {
        full: false,
        detail: `no status of the queue from ${[...observations.keys()].join(', ')}`,
      };
    const together = nodes.filter((node) => seesAll(node, nodes.length)).length;
    const leaders = nodes.filter(({ role }) => role === 'primary');
    const [leader] = leaders;
    const synchronised = wordsOf(leader?.state['synchronised']).length;
    const allReport = (found: string | null): boolean =>
      nodes.every(({ reachable, state }) => reachable && state['copies'] === found);
    const queue = allReport(null)
      ? 'but the queue does not exist'
      : allReport('')
        ? 'but the queue has no running member'
        : `${plural(leaders.length, 'leader')}, ${synchronised} of ${Math.max(copies, synchronised)} copies in sync`;
    return {
      full: together === nodes.length && leaders.length === 1 && synchronised >= copies,
      detail: `${together} of ${nodes.length} nodes see all, ${queue}`,
      ...(leader?.state['lacksPositions'] === true && { known: false }),
    };
  };

/**
 * A quorum queue does not grow by itself. With fewer than three members it survives the loss of none, however many
 * nodes have joined.
 */
export function withGrownQueue(
  redundancy: Redundancy,
  observations: ReadonlyMap<string, Observation>,
): Redundancy {
  const voters = observations.values().find(({ role }) => role === 'primary')?.state['voters'];
  if (!redundancy.full || typeof voters !== 'number' || voters >= 3 || observations.size < 3)
    return redundancy;
  return {
    full: false,
    detail: `the quorum queue has ${plural(voters, 'member')} on ${observations.size} nodes; run rabbitmq-queues grow`,
  };
}

/** Whether a node sees all nodes running and reports no partition. */
export const seesAll = ({ reachable, state }: Observation, nodes: number): boolean =>
  reachable && wordsOf(state['running']).length === nodes && state['partitioned'] === '';

/** Whether a node sees this machine running. */
export const seesRunning = ({ state }: Observation, machine: string): boolean =>
  wordsOf(state['running']).includes(machine);

const wordsOf = (text: unknown): readonly string[] =>
  typeof text === 'string' && text !== '' ? text.split(' ') : [];

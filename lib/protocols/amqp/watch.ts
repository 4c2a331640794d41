import { isDeepStrictEqual } from 'node:util';
import { type Clock, monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import { type UnreadableAnswer, unreadableIn } from '../../core/errors/unreadable-answer.ts';
import { isOlder } from '../../core/text/versions.ts';
import { plural } from '../../core/text/wording.ts';
import type { Observation, Redundancy, Watcher } from '../../model/scenario/system.ts';
import { anyValueOf, type States } from '../../model/scenario/system.ts';
import { failedCheck, unreachable } from '../polling.ts';
import {
  type ClusterStatus,
  fetchClusterStatus,
  fetchQueueStatus,
  type ManagementApi,
  type QueueStatus,
} from './node-status.ts';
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
        cluster.noteChange();
        log?.missedPoll();
        return answer === 'late' ? unreachable : answer;
      }
      const { value: queue } = answer;
      if (!isDeepStrictEqual(queue, before)) cluster.noteChange();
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

/** Redundancy is full if every node sees all others, and the queue, if it exists, has a leader. */
export function areOneCluster(observations: ReadonlyMap<string, Observation>): Redundancy {
  const nodes = [...observations.values()];
  const together = nodes.filter((node) => seesAll(node, nodes.length)).length;
  const known = nodes.some(({ state }) => typeof state['leader'] === 'string');
  const led = nodes.some(({ role }) => role === 'primary');
  return {
    full: together === nodes.length && (led || !known),
    detail: `${together} of ${nodes.length} nodes see all${known && !led ? ', no leader' : ''}`,
  };
}

/**
 * Reports redundancy as not full if a quorum queue has fewer than three members on three or more nodes. Such a queue
 * cannot survive the loss of any member, and does not grow by itself when nodes join.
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

/** A node stops responding within this time once it has decided to pause. Measured: 0.1 s. */
const STOPS_WITHIN_MS = 2_000;

const ANSWER_WITHIN_MS = 10_000;

const SETTINGS = `{application:get_key(rabbit, vsn), application:get_env(rabbit, cluster_partition_handling, ignore),
  application:get_env(kernel, net_setuptime, 7)}.`;

/**
 * How long a node that has lost its majority may take to pause. With pause_minority, RabbitMQ 3.12 and later first try to
 * connect to the lost peers, up to twice (rabbit_node_monitor, alive_nodes). A node that
 * does not report these settings gets no time for that.
 */
export async function pausesWithinMs({ exec }: Pick<ManagementApi, 'exec'>): Promise<number> {
  const asked = exec(['rabbitmqctl', 'eval', SETTINGS]);
  const answer = await within(monotonicClock, ANSWER_WITHIN_MS, asked).catch(() => 'late' as const);
  const [, version, connectSeconds] =
    /"(\d[^"]*)"\},\s*pause_minority,\s*([\d.]+)\}/.exec(
      answer === 'late' ? '' : answer.value.output,
    ) ?? [];
  const connects = version !== undefined && !isOlder(version, '3.12');
  return STOPS_WITHIN_MS + (connects ? 2 * Number(connectSeconds) * 1_000 : 0);
}

/** How long a node's cluster status stays valid. */
const VALID_FOR_MS = 2_000;
/**
 * The polling interval for a healthy cluster. This request costs every node several times as much
 * as the queue request.
 */
const HEALTHY_POLL_MS = 1_000;

/**
 * A node's cluster status. It is fetched in the background, because the request may wait for an
 * unresponsive peer.
 */
interface ClusterView {
  /**
   * Returns the last status while it is valid, and starts a refresh. Refreshes are rare while the
   * cluster is healthy.
   */
  take(): ClusterStatus | undefined;
  /** Signals that something has changed. For one second, every `take` starts a refresh. */
  noteChange(): void;
  /** Whether the last status was requested after the last change. */
  isCurrent(): boolean;
  /** The last answer, if it could not be parsed. */
  unreadable(): UnreadableAnswer | undefined;
}

export function viewCluster(
  ask: () => Promise<ClusterStatus>,
  { clock, nodes }: { readonly clock: Pick<Clock, 'now'>; readonly nodes: number },
): ClusterView {
  let asking = false;
  let unreadable: UnreadableAnswer | undefined;
  let changedAt = Number.NEGATIVE_INFINITY;
  let held: { readonly value: ClusterStatus; readonly askedAt: number } | undefined;
  const next = async (): Promise<void> => {
    asking = true;
    const askedAt = clock.now();
    [held, unreadable] = await ask().then(
      (value) => [{ value, askedAt }, undefined] as const,
      (error: unknown) => [undefined, unreadableIn(error)] as const,
    );
    asking = false;
  };
  const isCalm = (): boolean =>
    held?.value.running.length === nodes &&
    held.value.partitioned.length === 0 &&
    held.askedAt - changedAt > HEALTHY_POLL_MS &&
    clock.now() - held.askedAt < HEALTHY_POLL_MS;
  return {
    take: () => {
      if (!asking && !isCalm()) void next();
      return held && clock.now() - held.askedAt <= VALID_FOR_MS ? held.value : undefined;
    },
    isCurrent: () => held !== undefined && held.askedAt >= changedAt,
    unreadable: () => unreadable,
    noteChange: () => {
      changedAt = clock.now();
    },
  };
}

/** What its observations can have in their state. */
export const AMQP_STATES: States = {
  lacksPositions: ['true'],
  ...anyValueOf(
    'running',
    'partitioned',
    'ram',
    'leader',
    'copies',
    'synchronised',
    'voters',
    'queuesInSync',
  ),
};

import type { Clock } from '../../core/async/clock.ts';
import type { Observation, Redundancy, Watcher } from '../../core/model/system.ts';
import { seesAll } from '../../protocols/amqp/watch.ts';

/** How often a replica that was in sync is checked for still running. */
const CHECK_EVERY_MS = 1_000;

export interface ReplicaQuery {
  readonly clock: Pick<Clock, 'now'>;
  /** The size of the cluster. */
  readonly nodes: number;
  readonly isDeclared: () => boolean;
  /** Rejects unless the node's replica is in sync. */
  readonly ask: () => Promise<void>;
  /** Whether the node says that it runs no replica. This appends nothing, and does not reject. */
  readonly isMissing: () => Promise<boolean>;
}

/**
 * Adds whether the node's replica of the stream is in sync. RabbitMQ may start it up to 10 s after the node has rejoined.
 * Every query appends a marker to the stream, so the node is asked only from the moment that it sees all
 * others again until it says yes. After that, a check in the background notices a replica that stops or is deleted.
 */
export function withStreamReplica(
  node: Watcher,
  { clock, nodes, isDeclared, ask, isMissing }: ReplicaQuery,
): Watcher {
  let isInSync = false;
  let checkDueAt = Number.NEGATIVE_INFINITY;
  let checking: Promise<void> | undefined;
  const check = async (): Promise<void> => {
    if (await isMissing()) isInSync = false;
    [checking, checkDueAt] = [undefined, clock.now() + CHECK_EVERY_MS];
  };
  return {
    observe: async () => {
      const seen = await node.observe();
      if (!isDeclared() || !seesAll(seen, nodes)) {
        isInSync = false;
        return seen;
      }
      if (isInSync && clock.now() >= checkDueAt) checking ??= check();
      isInSync ||= await ask().then(
        () => true,
        () => false,
      );
      return { ...seen, state: { ...seen.state, streamInSync: isInSync } };
    },
    [Symbol.asyncDispose]: async () => {
      await checking;
      await node[Symbol.asyncDispose]();
    },
  };
}

/** Redundancy is not full while a replica of the stream is not in sync. */
export function withAllReplicas(
  redundancy: Redundancy,
  observations: ReadonlyMap<string, Observation>,
): Redundancy {
  const lacking = [...observations]
    .filter(([, { state }]) => state['streamInSync'] === false)
    .map(([machine]) => machine);
  if (!redundancy.full || lacking.length === 0) return redundancy;
  return { full: false, detail: `the stream has no replica in sync on ${lacking.join(', ')}` };
}

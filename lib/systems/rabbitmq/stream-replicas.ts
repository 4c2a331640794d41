import type { Observation, Redundancy, Watcher } from '../../core/model/system.ts';
import { seesAll } from '../../protocols/amqp/watch.ts';

export interface ReplicaQuery {
  /** The size of the cluster. */
  readonly nodes: number;
  readonly isDeclared: () => boolean;
  /** Rejects unless the node's replica is in sync. */
  readonly ask: () => Promise<void>;
}

/**
 * Adds whether the node's replica of the stream is in sync. RabbitMQ may start it up to 10 s after the node has rejoined.
 * Every query appends a marker to the stream, so the node is asked only from the moment that it sees all
 * others again until it says yes.
 */
export function withStreamReplica(
  node: Watcher,
  { nodes, isDeclared, ask }: ReplicaQuery,
): Watcher {
  let isInSync = false;
  return {
    observe: async () => {
      const seen = await node.observe();
      if (!isDeclared() || !seesAll(seen, nodes)) {
        isInSync = false;
        return seen;
      }
      isInSync ||= await ask().then(
        () => true,
        () => false,
      );
      return { ...seen, state: { ...seen.state, streamInSync: isInSync } };
    },
    [Symbol.asyncDispose]: () => node[Symbol.asyncDispose](),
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

import { monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import type { Host } from '../../core/cluster/machine.ts';
import type { Observation, Redundancy, Watcher } from '../../core/model/system.ts';
import { connectAmqp } from '../../protocols/amqp/connection.ts';
import { seesAll } from '../../protocols/amqp/watch.ts';
import { STREAM } from './constants.ts';

const ASK_WITHIN_MS = 500;

/**
 * Rejects unless the node runs a replica of the stream. Only such a node accepts a consumer. The management API does not
 * tell: it lists a member as online as soon as its node runs.
 */
export async function expectReplica(host: Host, withinMs = ASK_WITHIN_MS): Promise<void> {
  const amqp = await connectAmqp(host, withinMs);
  const consume = async (): Promise<void> => {
    await amqp.channel.prefetch(1);
    await amqp.channel.consume(STREAM, () => undefined);
  };
  const asked = consume().finally(amqp.close);
  if ((await within(monotonicClock, withinMs, asked).finally(amqp.destroy)) === 'late')
    throw new Error(`${host.name}: no consumer of the stream within ${withinMs} ms`);
}

export interface ReplicaQuery {
  /** The size of the cluster. */
  readonly nodes: number;
  readonly isDeclared: () => boolean;
  /** Rejects unless the node runs a replica. */
  readonly ask: () => Promise<void>;
}

/**
 * Adds whether the node runs a replica of the stream. RabbitMQ may start it up to 10 s after the node has rejoined.
 * Every new consumer costs the stream's coordinator a write, so the node is asked only from the moment that it sees all
 * others again until it says yes.
 */
export function withStreamReplica(
  node: Watcher,
  { nodes, isDeclared, ask }: ReplicaQuery,
): Watcher {
  let runsReplica = false;
  return {
    observe: async () => {
      const seen = await node.observe();
      if (!isDeclared() || !seesAll(seen, nodes)) {
        runsReplica = false;
        return seen;
      }
      runsReplica ||= await ask().then(
        () => true,
        () => false,
      );
      return { ...seen, state: { ...seen.state, streamReplica: runsReplica } };
    },
    [Symbol.asyncDispose]: () => node[Symbol.asyncDispose](),
  };
}

/** Redundancy is not full while a node lacks its replica of the stream. */
export function withAllReplicas(
  redundancy: Redundancy,
  observations: ReadonlyMap<string, Observation>,
): Redundancy {
  const lacking = [...observations]
    .filter(([, { state }]) => state['streamReplica'] === false)
    .map(([machine]) => machine);
  if (!redundancy.full || lacking.length === 0) return redundancy;
  return { full: false, detail: `the stream has no running replica on ${lacking.join(', ')}` };
}

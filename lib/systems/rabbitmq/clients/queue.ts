import type { Machine } from '../../../core/cluster/machine.ts';
import type { DataModel } from '../../../core/model/system.ts';
import { openFailoverClient } from '../../clients/failover-client.ts';
import { QUEUE } from '../constants.ts';
import { keepPolicy } from '../leftover-policy.ts';
import { managementRequest } from '../management.ts';
import { type Durability, definitionOf } from '../replication.ts';
import { connectAmqp } from './amqp.ts';
import { browse, drain } from './read-all.ts';
import { openSession } from './session.ts';

const PREPARE_WITHIN_MS = 10_000;

/** oslo.messaging's kombu_reconnect_delay (impl_rabbit.py, rabbit_opts). */
const RECONNECT_DELAY_MS = 1_000;

/**
 * The `queue` data model: one durable queue. Each client starts at a different node and fails over
 * round robin. At the end the queue is read twice through every node. The first read leaves all
 * messages in the queue. The second removes them, so that messages delivered by several nodes are
 * not counted several times.
 */
export function rabbitmqQueue(durability: Durability): DataModel {
  const browsed = new Set<string>();
  return {
    prepare: async ([first]) => {
      browsed.clear();
      if (first === undefined) throw new RangeError('rabbitmq runs on no machine');
      if (durability.queue === 'mirrored') {
        await managementRequest(first, 'policies/%2f/mirrored', {
          withinMs: PREPARE_WITHIN_MS,
          method: 'PUT',
          body: {
            pattern: `^${QUEUE}$`,
            'apply-to': 'queues',
            definition: definitionOf(durability.policy),
          },
        });
      }
      if (durability.queue === 'plain' && durability.keptPolicy !== undefined) {
        await keepPolicy(first, durability.keptPolicy);
      }
      await declare(first, durability);
    },
    open: (machines, { clock, lane, timeoutMs, settings }) =>
      openFailoverClient({
        clock,
        timeoutMs,
        machines: rotate(machines, lane),
        backOffMs: RECONNECT_DELAY_MS,
        connect: (machine, withinMs) =>
          openSession(machine, withinMs, Number(settings['kib'] ?? 0)),
      }),
    readAll: (machine) => {
      if (browsed.has(machine.name)) return drain(machine);
      browsed.add(machine.name);
      return browse(machine);
    },
  };
}

async function declare(machine: Machine, { queue }: Durability): Promise<void> {
  const amqp = await connectAmqp(machine, PREPARE_WITHIN_MS);
  try {
    await amqp.channel.assertQueue(QUEUE, {
      durable: true,
      ...(queue === 'quorum' && { arguments: { 'x-queue-type': 'quorum' } }),
    });
  } catch (error) {
    // If the broker closed the connection, its error is more informative than the channel's.
    const why = amqp.lost ?? error;
    amqp.destroy();
    throw why;
  }
  await amqp.close();
}

const rotate = <T>(items: readonly T[], by: number): readonly T[] => {
  const start = by % items.length;
  return [...items.slice(start), ...items.slice(0, start)];
};

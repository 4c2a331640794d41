import { monotonicClock } from '../../core/async/clock.ts';
import type { BulkData } from '../../core/cluster/bulk-data.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import { type RecordSink, writerOf } from '../bulk/writer.ts';
import { firstOf } from '../servers.ts';
import { browseRecords, MESSAGE_BYTES, publishRecords } from './browse-records.ts';
import type { Amqp } from './connection.ts';
import { fetchQueueSettings, type ManagementApi, type QueueSettings } from './node-status.ts';

export interface AmqpBulkAccess extends Omit<RecordSink<Amqp>, 'write'> {
  /** The records go to these queues in turn. */
  readonly queues: readonly string[];
  reader(machine: Machine): Promise<Amqp>;
  /** Undefined if the management API cannot be used. */
  apiOf(machine: Machine): ManagementApi | undefined;
}

/** The default of RabbitMQ 4. Version 3 has none. */
const USUAL_DELIVERY_LIMIT = 20;

/** If the policy is unknown, a message is returned to its queue only once. */
const CAUTIOUS_DELIVERY_LIMIT = 2;

/** Persistent messages with publisher confirms. Only a queue's leader delivers, so each node serves a read of that copy. */
export function amqpBulk({ queues, reader, apiOf, ...sink }: AmqpBulkAccess): BulkData {
  const policyOf = async (machine: Machine): Promise<QueueSettings['policy']> =>
    (await fetchQueueSettings(apiOf(machine), firstOf(queues))).policy;
  let firstWriteAt: number | undefined;
  let published = 0;
  const lent = new Map<string, number>();
  return {
    recordBytes: MESSAGE_BYTES,
    // A node keeps the messages of a read in memory until that ends.
    cost: { disk: 3, memory: 2 },
    open: writerOf<Amqp>({
      ...sink,
      write: (amqp, records) => {
        firstWriteAt ??= monotonicClock.now();
        published += records.length;
        return publishRecords(amqp, queues, records);
      },
    }),
    async *read(machine, { count }) {
      const policy = await policyOf(machine);
      const limit = policy
        ? (policy['delivery-limit'] ?? USUAL_DELIVERY_LIMIT)
        : CAUTIOUS_DELIVERY_LIMIT;
      yield* browseRecords(() => reader(machine), queues.slice(0, count), {
        deliveryLimit: Number(limit),
        lent,
      });
    },
    mayEvict: async (machine) => {
      const policy = (await policyOf(machine)) ?? {};
      const ageMs = monotonicClock.now() - (firstWriteAt ?? Number.NEGATIVE_INFINITY);
      const [limit] =
        Object.entries({
          'message-ttl': ageMs,
          expires: ageMs,
          'max-length': published,
          'max-length-bytes': published * MESSAGE_BYTES,
        }).find(([key, reached]) => reached >= Number(policy[key])) ?? [];
      return limit && `the queue has reached the ${limit} of its policy`;
    },
  };
}

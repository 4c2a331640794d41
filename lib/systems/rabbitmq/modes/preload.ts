import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { monotonicClock } from '../../../core/async/clock.ts';
import { withTimeout } from '../../../core/async/within.ts';
import type { Machine } from '../../../core/cluster/machine.ts';
import type { System, Watcher } from '../../../core/model/system.ts';
import { declareOn } from '../../../protocols/amqp/connection.ts';
import { declareQueue, mirror } from '../clients/declare.ts';
import { managementRequest } from '../management.ts';
import type { Durability } from '../replication.ts';

/** Further queues, and the data that is spread over them. No client uses them. */
export interface Preload {
  readonly queues: number;
  readonly preloadMiB: number;
}

interface PreloadOptions extends Preload {
  readonly durability: Durability;
  /** The number of nodes that must have each queue. */
  readonly copies: number;
}

const PREFIX = 'preloaded-';
const MESSAGE_KIB = 16;
const CONFIRM_EVERY = 256;

/** The system with further queues. Its redundancy is full only if all of them are in sync. */
export const withPreload = (system: System, options: PreloadOptions): System => ({
  ...system,
  preload: async (machines, { progress }) => {
    progress(`creating ${options.queues} queues with ${options.preloadMiB} MiB of messages`);
    await fill(machines, options);
  },
  watch: (machine, all) => countingQueues(system.watch(machine, all), machine, options.copies),
  redundancy: (observations) => {
    const { full, detail, ...rest } = system.redundancy(observations);
    const leader = [...observations.values()].find(({ role }) => role === 'primary');
    const inSync = leader?.state['queuesInSync'] ?? 'an unknown number';
    return {
      ...rest,
      full: full && inSync === options.queues,
      detail: `${detail}, ${inSync} of ${options.queues} further queues in sync`,
    };
  },
});

/** The queues are declared on all nodes in turn, as the clients of a real cluster would. */
async function fill(
  machines: readonly Machine[],
  { queues, preloadMiB, durability }: PreloadOptions,
): Promise<void> {
  const [first] = machines;
  if (first === undefined) throw new RangeError('rabbitmq runs on no machine');
  await mirror(first, { name: 'preloaded', pattern: `^${PREFIX}` }, durability);
  for (const [index, machine] of machines.entries()) {
    await declareOn(machine, async (channel) => {
      for (let number = index; number < queues; number += machines.length)
        await declareQueue(channel, `${PREFIX}${number + 1}`, durability);
    });
  }
  const body = randomBytes(MESSAGE_KIB * 1_024);
  await declareOn(first, async (channel) => {
    for (let sent = 1; sent <= (preloadMiB * 1_024) / MESSAGE_KIB; sent += 1) {
      channel.sendToQueue(`${PREFIX}${(sent % queues) + 1}`, body, { persistent: true });
      // A node with a memory alarm never confirms.
      if (sent % CONFIRM_EVERY === 0 || sent * MESSAGE_KIB === preloadMiB * 1_024)
        await withTimeout(
          monotonicClock,
          channel.waitForConfirms(),
          CONFIRM_WITHIN_MS,
          'RabbitMQ to confirm the preloaded messages',
        );
    }
  });
}

const CONFIRM_WITHIN_MS = 60_000;
const POLL_EVERY_MS = 1_000;
const POLL_WITHIN_MS = 10_000;

const queuesSchema = z.array(
  z.object({
    name: z.string(),
    state: z.string().optional(),
    synchronised_slave_nodes: z.array(z.string()).default([]),
    online: z.array(z.string()).optional(),
  }),
);

/** Listing many queues is slow, so only the leader's node does it, in the background. */
function countingQueues(watcher: Watcher, machine: Machine, copies: number): Watcher {
  let queuesInSync: number | null = null;
  let dueAt = 0;
  const count = async (): Promise<number> => {
    const path = 'queues/%2f?disable_stats=true';
    const listed = await managementRequest(machine, path, { withinMs: POLL_WITHIN_MS });
    return queuesSchema
      .parse(listed)
      .filter(
        ({ name, state }) =>
          name.startsWith(PREFIX) && !['down', 'stopped', 'crashed'].includes(state ?? ''),
      )
      .filter((one) => (one.online?.length ?? one.synchronised_slave_nodes.length + 1) >= copies)
      .length;
  };
  const refresh = async (): Promise<void> => {
    dueAt = Number.POSITIVE_INFINITY;
    queuesInSync = await count().catch(() => null);
    dueAt = monotonicClock.now() + POLL_EVERY_MS;
  };
  return {
    ...watcher,
    observe: async () => {
      const seen = await watcher.observe();
      if (seen.role !== 'primary') {
        queuesInSync = null;
        return seen;
      }
      if (monotonicClock.now() >= dueAt) void refresh();
      return { ...seen, state: { ...seen.state, queuesInSync } };
    },
  };
}

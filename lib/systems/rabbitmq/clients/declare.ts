import type { Channel } from 'amqplib';
import type { Host } from '../../../core/cluster/machine.ts';
import { managementRequest } from '../management.ts';
import { type Durability, definitionOf } from '../replication.ts';

const WITHIN_MS = 10_000;

/** Creates or replaces an object of the management API, such as a policy. */
export async function put(
  host: Host,
  path: string,
  body: Readonly<Record<string, unknown>>,
): Promise<void> {
  await managementRequest(host, path, { withinMs: WITHIN_MS, method: 'PUT', body });
}

/** Sets the policy that mirrors the queues with matching names, if the queues are to be mirrored. */
export async function mirror(
  host: Host,
  { name, pattern }: Readonly<Record<'name' | 'pattern', string>>,
  durability: Durability,
): Promise<void> {
  if (durability.queue !== 'mirrored') return;
  const definition = definitionOf(durability.policy);
  await put(host, `policies/%2f/${name}`, { pattern, 'apply-to': 'queues', definition });
}

export async function declareQueue(
  channel: Channel,
  name: string,
  { queue }: Durability,
): Promise<void> {
  await channel.assertQueue(name, {
    durable: true,
    ...(queue === 'quorum' && { arguments: { 'x-queue-type': 'quorum' } }),
  });
}

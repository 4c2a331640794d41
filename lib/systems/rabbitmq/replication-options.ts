import { UsageError } from '../../core/errors/errors.ts';
import type { Release } from './release.ts';
import { assertDurability, type Durability, type MirrorPolicy } from './replication.ts';

export interface DurabilityOptions {
  readonly release: Release;
  readonly nodes: number;
  readonly queue: Durability['queue'] | undefined;
  readonly policy: MirrorPolicy | undefined;
  readonly keptPolicy: MirrorPolicy | undefined;
}

const MIRROR_ALL: MirrorPolicy = { haMode: 'all', haSyncMode: 'automatic' };

/**
 * Resolves the queue options for a release. Rejects options that the release does not support or
 * would ignore.
 */
export function durabilityFor({
  release: { mirrors },
  nodes,
  queue = mirrors === 'yes' ? 'mirrored' : 'quorum',
  policy,
  keptPolicy,
}: DurabilityOptions): Durability {
  if (queue === 'mirrored' && mirrors === 'no') {
    throw new UsageError('rabbitmq queue: expected quorum or plain in version 4, found mirrored', {
      hint: "Version 4 rejects ha-mode. Use queue: 'quorum', or keptPolicy for a mirroring policy left over from an upgrade.",
    });
  }
  if (queue !== 'mirrored' && policy !== undefined) {
    throw new UsageError(`rabbitmq policy: expected a mirrored queue, found ${queue}`, {
      hint: "The policy applies only to mirrors. Remove it, or use queue: 'mirrored' with version 3.13.",
    });
  }
  if (keptPolicy !== undefined && (queue !== 'plain' || mirrors === 'yes')) {
    throw new UsageError(
      `rabbitmq keptPolicy: expected a plain queue in version 4, found ${queue} in ${mirrors === 'yes' ? 'version 3' : 'version 4'}`,
      {
        hint: "For example rabbitmq({ version: '4', queue: 'plain', keptPolicy: { haMode: 'all' } }).",
      },
    );
  }
  const durability = durabilityOf(queue, policy, keptPolicy);
  assertDurability(durability, nodes);
  return durability;
}

function durabilityOf(
  queue: Durability['queue'],
  policy: MirrorPolicy = MIRROR_ALL,
  keptPolicy: MirrorPolicy | undefined,
): Durability {
  if (queue === 'mirrored') return { queue, policy };
  return queue === 'plain' ? { queue, keptPolicy } : { queue };
}

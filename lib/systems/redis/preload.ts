import { randomBytes } from 'node:crypto';
import type { System } from '../../core/model/system.ts';
import { awaitCaughtUp } from '../../protocols/redis/caught-up.ts';
import type { RedisAccess } from '../../protocols/redis/session.ts';

const VALUE_KIB = 64;
const CONNECT_WITHIN_MS = 5_000;

/** Writes the keys `preloaded:<n>` to the first primary, and waits until every replica has them. */
export const preloadRedis =
  (access: RedisAccess, mib: number): NonNullable<System['preload']> =>
  async (machines, { progress, signal }) => {
    progress(`loading ${mib} MiB into Redis`);
    // Redis compresses what it sends to a replica.
    const value = randomBytes(VALUE_KIB * 768).toString('base64');
    for (const [index, machine] of machines.entries()) {
      const connection = await access.connect(machine, CONNECT_WITHIN_MS);
      try {
        for (let key = 1; index === 0 && key <= (mib * 1_024) / VALUE_KIB; key += 1) {
          signal?.throwIfAborted();
          await connection.call('SET', `preloaded:${key}`, value);
        }
        await awaitCaughtUp(machine, connection, access);
      } finally {
        connection.destroy();
      }
    }
  };

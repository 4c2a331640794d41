import { messageOf, UsageError } from '../../core/errors/errors.ts';
import type { LineConnection } from '../line-connection.ts';
import { remove, set, stats } from './commands.ts';

/** The protocol's KEY_MAX_LENGTH, which is not configurable. */
export const KEY_BYTES = 250;

/** Throws for a key that memcached does not accept. */
export function assertKey(key: string): void {
  const bytes = Buffer.byteLength(key);
  if (bytes <= KEY_BYTES && bytes > 0 && !/[\s\p{Cc}]/u.test(key)) return;
  const limit =
    bytes > KEY_BYTES || bytes === 0
      ? `expected 1 to ${KEY_BYTES} bytes, found ${bytes}`
      : 'expected no spaces and control characters, found some';
  throw new UsageError(
    `memcached key: ${limit} ('${key.slice(0, 40)}${key.length > 40 ? '…' : ''}')`,
    {
      hint: 'Use a shorter `keyPrefix`. Services replace longer keys with a hash.',
    },
  );
}

/**
 * Throws if this server does not accept the value. It stores the value under the key as a test, and
 * removes it.
 */
export async function assertValueFits(
  connection: LineConnection,
  { name, key, value }: { readonly name: string; readonly key: string; readonly value: string },
): Promise<void> {
  const most = (await stats(connection, ' settings')).get('item_size_max') ?? 'unknown';
  try {
    await set(connection, key, value);
  } catch (cause) {
    const bytes = Buffer.byteLength(value);
    throw new UsageError(
      `memcached value: expected less than ${most} bytes with its key (item_size_max of ${name}), found ${bytes}: ${messageOf(cause)}`,
      { hint: 'Use a smaller `valueBytes`, or raise -I in memcached.conf.', cause },
    );
  }
  await remove(connection, key);
}

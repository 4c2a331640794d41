import { z } from 'zod';
import { duration } from '../../core/duration-schema.ts';
import { UsageError } from '../../core/errors.ts';
import type { Host } from '../../core/machine.ts';

/** Options of every topology that has Keystones. */
export const keyRotationOptions = z.strictObject({
  rotateKeysEvery: duration
    .exactOptional()
    .describe(
      'How often Keystone’s Fernet keys are rotated; never within a run if it is not given.',
    ),
  keys: z
    .enum(['shared', 'per-node'])
    .exactOptional()
    .describe('per-node: each Keystone has made Fernet keys of its own, and nobody copies them.'),
});

export type KeyRotation = z.output<typeof keyRotationOptions>;

/** Since 1970 there has been one such time, and the next ends in 2070. */
const NEVER_MS = 50 * 365 * 86_400_000;

/** What images/keystone/rotate-keys is told on a machine; nothing where the keys of the image stay. */
export function keyEnvironment({
  rotateKeysEvery = NEVER_MS,
  keys = 'shared',
}: KeyRotation): (self: Host) => Readonly<Record<string, string>> {
  if (rotateKeysEvery < 1_000) {
    throw new UsageError(`rotateKeysEvery: expected at least 1 s, found ${rotateKeysEvery} ms`, {
      hint: "A number is milliseconds; write '3s'.",
    });
  }
  if (rotateKeysEvery === NEVER_MS && keys === 'shared') return () => ({});
  return ({ name }) => ({
    KEYSTONE_ROTATES_EVERY_MS: `${rotateKeysEvery}`,
    KEYSTONE_KEYS_OF: keys === 'shared' ? 'all' : name,
  });
}

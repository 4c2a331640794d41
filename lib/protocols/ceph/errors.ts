import { messageOf } from '../../core/errors/errors.ts';
import type { OperationError } from '../../core/history/format/values.ts';
import { GatewayError } from '../gateway/request.ts';

/**
 * Errors after which an operation definitely did not take effect. All of them come from the
 * gateway. After any other error it may have: librados resends an operation when a map changes, so
 * the first attempt may have been applied even if the last one is rejected.
 */
const definite: ReadonlyMap<string, string> = new Map([
  ['NOT_CONNECTED', 'the gateway has never reached a monitor, so nothing was sent'],
  ['NO_POOL', 'the pool could not be opened, so nothing was sent'],
  ['NO_IMAGE', 'the image could not be opened, so no block was sent'],
]);

/** Classifies an error as a definite failure (`fail`) or an unknown outcome (`info`). */
export function classify(thrown: unknown): {
  readonly type: 'fail' | 'info';
  readonly error: OperationError;
} {
  const code = thrown instanceof GatewayError ? thrown.code : 'LOST_CONNECTION';
  return {
    type: definite.has(code) ? 'fail' : 'info',
    error: { code, message: messageOf(thrown) },
  };
}

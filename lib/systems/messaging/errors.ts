import { messageOf } from '../../core/errors/errors.ts';
import type { OperationError } from '../../core/history/format/values.ts';
import { GatewayError } from '../../protocols/gateway/request.ts';

/**
 * Classifies an error. The outcome is always unknown. A server acknowledges a message before it
 * processes it, so a call that timed out may have been executed. oslo.messaging also resends a
 * message after a lost connection, so a message that finally failed may have arrived earlier.
 */
export function classify(thrown: unknown): {
  readonly type: 'info';
  readonly error: OperationError;
} {
  const code = thrown instanceof GatewayError ? thrown.code : 'LOST_CONNECTION';
  return { type: 'info', error: { code, message: messageOf(thrown) } };
}

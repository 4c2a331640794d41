import type { OperationError } from '../../core/history/format/values.ts';

/**
 * HAProxy's own status codes which mean that no server received the request. After any other status
 * it may have been served: 502 and 504 refer to a forwarded request.
 */
const definite: ReadonlyMap<number, string> = new Map([
  [503, 'no server is up, or none accepted a connection'],
]);

export interface Classified {
  readonly type: 'fail' | 'info';
  readonly error: OperationError;
}

/** Classifies a status other than 200. An error status from a backend is always indeterminate. */
export const classifyStatus = (status: number, backend: string | null): Classified => ({
  type: backend === null && definite.has(status) ? 'fail' : 'info',
  error: {
    code: `HTTP_${status}`,
    message:
      backend === null
        ? (definite.get(status) ?? 'error response from HAProxy')
        : `returned by ${backend}`,
  },
});

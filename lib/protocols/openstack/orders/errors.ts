import { shortLine } from '../../../core/text/short-line.ts';
import type { HttpResponse } from '../../http/request.ts';

/** An unsuccessful request. Its type is `fail` if it definitely had no effect. */
export class RequestError extends Error {
  readonly type: 'fail' | 'info';
  readonly code: string;

  constructor(type: RequestError['type'], code: string, message: string) {
    super(message);
    this.type = type;
    this.code = code;
  }
}

/** The request, its token and the policy are checked before anything is created. */
const DEFINITE = [400, 401, 403];

/**
 * A 500 may come after the row was written. A 503 without a request ID never reached the service.
 */
export function requestErrorOf(api: string, { status, headers, body }: HttpResponse): RequestError {
  const wasNotPassedOn = status === 503 && headers['x-openstack-request-id'] === undefined;
  const type = wasNotPassedOn || DEFINITE.includes(status) ? 'fail' : 'info';
  const text = shortLine(
    body
      .replaceAll(/<[^>]*>|\s+/g, ' ')
      .replaceAll(/ +/g, ' ')
      .trim(),
  );
  return new RequestError(type, `HTTP_${status}`, `${api} returned ${status}: ${text}`);
}

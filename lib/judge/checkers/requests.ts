import { groupedBy, type Sequence, sortedBy } from '../../core/sequence.ts';
import type { Completion } from '../../history/format/load-events.ts';
import { type Counted, counted } from './examples.ts';

/** One request through a proxy or to a virtual IP. Times are ms on one monotonic clock. */
export interface Request {
  readonly id: number;
  readonly clientIndex: number;
  readonly due: number;
  /** Infinity while open. */
  readonly settledAt: number;
  /** `open` is treated as `info`: the request may or may not have been served. */
  readonly outcome: Completion['type'] | 'open';
  /** The backend that responded, as named in the response. */
  readonly backend?: string | undefined;
  /** The backends that are allowed to respond. Absent: any backend. Empty: none. */
  readonly expectedBackends?: readonly string[] | undefined;
  /** The status of the response, for example 503. */
  readonly status?: number | undefined;
}

export interface FailedRequest extends Pick<Request, 'id' | 'clientIndex' | 'due' | 'status'> {}

export interface MisroutedRequest extends FailedRequest {
  readonly backend: string;
  readonly expectedBackends: readonly string[];
}

export interface RequestsResult {
  /** Requests with an unknown outcome. They count neither as served nor as failed. */
  readonly indeterminate: Counted<FailedRequest>;
  /**
   * Requests (successful or not) that got a response from a backend that is not allowed to respond.
   */
  readonly misrouted: Counted<MisroutedRequest>;
  /** Request counts per backend, sorted by name. Responses that name no backend are not counted. */
  readonly byBackend: readonly { readonly backend: string; readonly count: number }[];
}

/**
 * Finds misrouted requests. It uses only recorded facts: it never derives an outcome from a
 * status, or a backend from a client. A request with an unknown outcome never counts as misrouted.
 */
export function checkRequests({
  requests,
}: {
  readonly requests: Sequence<Request>;
}): RequestsResult {
  const ordered = sortedBy(
    sortedBy(requests, ({ id }) => id),
    ({ due }) => due,
  );
  const open = ordered.filter(({ outcome }) => outcome !== 'ok' && outcome !== 'fail');
  return {
    indeterminate: counted(open.map(reference)),
    misrouted: counted(ordered.map(misrouted).filter((one) => one !== undefined)),
    byBackend: [...groupedBy(ordered, ({ backend }) => backend)]
      .flatMap(([backend, { length }]) => (backend === undefined ? [] : { backend, count: length }))
      .sort((one, other) => (one.backend < other.backend ? -1 : 1)),
  };
}

function reference({ id, clientIndex, due, status }: Request): FailedRequest {
  return { id, clientIndex, due, ...(status === undefined ? {} : { status }) };
}

function misrouted(request: Request): MisroutedRequest | undefined {
  const { outcome, backend, expectedBackends } = request;
  if (outcome !== 'ok' && outcome !== 'fail') return undefined;
  if (backend === undefined || expectedBackends === undefined) return undefined;
  if (expectedBackends.includes(backend)) return undefined;
  return { ...reference(request), backend, expectedBackends };
}

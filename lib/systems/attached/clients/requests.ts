import type { AttachedProject } from '../../../core/cluster/attached-project.ts';
import { codeOf, messageOf } from '../../../core/errors/errors.ts';
import type { DataModel, Outcome, WorkloadSettings } from '../../../core/model/system.ts';
import { openFailoverClient, type Session } from '../../../protocols/failover-client.ts';
import { connectHttp } from '../../../protocols/http/connection.ts';
import {
  type Destination,
  dataModelAt,
  destinationOf,
  type Endpoint,
  endpointsOf,
  type InvalidDestination,
} from './destination.ts';

const BACK_OFF_MS = 50;
/** Retry sooner than the kernel, which retransmits a SYN after one second. */
const CONNECT_WITHIN_MS = 500;
/** Long enough for the client to time out first. */
const ANSWER_WITHIN_MS = 60_000;
/** The first status code that means a server error. */
const SERVER_ERROR = 500;
const HTTP_PORT = 80;

/**
 * GET requests to a URL of a project, with one persistent connection per client. The service is
 * unknown, so any status below 500 is a success, whatever the body.
 */
export const httpRequests = (project: AttachedProject): DataModel =>
  dataModelAt(
    (settings) => requestTargetOf(settings, project),
    (asked, machines, { clock, clientIndex, timeoutMs }) =>
      openFailoverClient({
        clock,
        timeoutMs,
        machines: endpointsOf(asked.destination, machines, clientIndex),
        backOffMs: BACK_OFF_MS,
        connect: (endpoint, withinMs) =>
          openSession(endpoint, asked, Math.min(withinMs, CONNECT_WITHIN_MS)),
      }),
  );

interface RequestTarget {
  readonly destination: Destination;
  /** The Host header, for virtual hosts. */
  readonly host: string;
  readonly path: string;
}

function requestTargetOf(
  { url }: WorkloadSettings,
  project: AttachedProject,
): RequestTarget | InvalidDestination {
  if (typeof url !== 'string') {
    return { because: 'expected a url, found none: url=http://<service>:<port>/<path>' };
  }
  const { hostname, port, host, pathname, search } = new URL(url);
  const destination = destinationOf(
    { host: hostname, port: port === '' ? HTTP_PORT : Number(port) },
    project,
  );
  if ('because' in destination) return destination;
  return { destination, host, path: `${pathname}${search}` };
}

async function openSession(
  endpoint: Endpoint,
  { host, path }: RequestTarget,
  withinMs: number,
): Promise<Session> {
  const connection = await connectHttp(endpoint, withinMs);
  return {
    get broken() {
      return connection.closed;
    },
    destroy: connection.destroy,
    execute: async () => {
      try {
        const { status } = await connection.ask({ path, headers: { host } }, ANSWER_WITHIN_MS);
        return outcomeOf(status, endpoint);
      } catch (thrown) {
        connection.destroy();
        const error = { code: codeOf(thrown), message: messageOf(thrown) };
        // It was sent, or may have been.
        return { type: 'info', error, value: { backend: null, status: null } };
      }
    },
  };
}

/** A 5xx status is indeterminate: the request may have been processed. */
function outcomeOf(status: number, { name: machine }: Endpoint): Outcome {
  const value = { backend: null, status };
  if (status < SERVER_ERROR) return { type: 'ok', machine, value };
  const error = { code: `HTTP_${status}`, message: 'error response from the server' };
  return { type: 'info', machine, error, value };
}

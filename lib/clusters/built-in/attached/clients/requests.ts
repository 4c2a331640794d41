import type { AttachedProject } from '../../../../model/cluster/attached-project.ts';
import type { DataModel, Outcome, WorkloadSettings } from '../../../../model/scenario/system.ts';
import { openHttpClient } from '../../../../protocols/http/client.ts';
import {
  type Destination,
  dataModelAt,
  destinationOf,
  endpointsOf,
  type InvalidDestination,
} from './destination.ts';

const HTTP_PORT = 80;

/**
 * GET requests to a URL of a project, with one persistent connection per client. Any status below 400 is a success,
 * whatever the body. A 404 is a failure, because some proxies return it if they have no backend.
 */
export const httpRequests = (project: AttachedProject): DataModel =>
  dataModelAt(
    (settings) => requestTargetOf(settings, project),
    ({ destination, host, path }, machines, options) =>
      openHttpClient(
        endpointsOf(destination, machines, options.clientIndex),
        options,
        (endpoint) => ({
          endpoint,
          requestFor: () => ({ path, headers: { host } }),
          outcomeOf: ({ status }) => outcomeOf(status, endpoint.name),
        }),
      ),
  );

/** After a bad status, the request may have been processed. */
function outcomeOf(status: number, machine: string): Outcome {
  const value = { backend: null, status };
  if (status < 400) return { type: 'ok', machine, value };
  const error = { code: `HTTP_${status}`, message: 'error response from the server' };
  return { type: 'info', machine, value, error };
}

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

import type { AttachedProject } from '../../../core/cluster/attached-project.ts';
import type { DataModel, WorkloadSettings } from '../../../core/model/system.ts';
import { openHttpClient, outcomeByStatus } from '../../../protocols/http/client.ts';
import {
  type Destination,
  dataModelAt,
  destinationOf,
  endpointsOf,
  type InvalidDestination,
} from './destination.ts';

const HTTP_PORT = 80;

/**
 * GET requests to a URL of a project, with one persistent connection per client. The service is
 * unknown, so any status below 500 is a success, whatever the body.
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
          path,
          headers: { host },
          outcomeOf: ({ status }) =>
            outcomeByStatus(status, {
              machine: endpoint.name,
              goodBelow: 500,
              message: 'error response from the server',
            }),
        }),
      ),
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

import type { Host, Machine } from '../../../core/cluster/machine.ts';
import type { Json } from '../../../core/history/format/values.ts';
import type { DataModel, Outcome, WorkloadSettings } from '../../../core/model/system.ts';
import type { Endpoint } from '../../../protocols/endpoint.ts';
import { openFailoverClient, type Session } from '../../../protocols/failover-client.ts';
import { connectHttp } from '../../../protocols/http/connection.ts';
import type { HttpResponse } from '../../../protocols/http/request.ts';
import { type Classified, classifyError, classifyStatus } from '../errors.ts';
import { BACKEND_PORT, PUBLIC_PORT, virtualAddress } from '../names.ts';

/** How clients reach the service: a workload's setting `to`. */
export type RequestsTo = 'virtual-address' | 'each-machine' | 'each-backend';

const BACK_OFF_MS = 50;

/**
 * A client retries an unanswered connection after this time, instead of waiting a second for the
 * kernel to retransmit the SYN.
 */
const CONNECT_WITHIN_MS = 500;

/** Long enough for the client to time out first. */
const ANSWER_WITHIN_MS = 60_000;

/**
 * GET requests over one persistent connection per client, as in a connection pool. A broken
 * connection is reopened. A result's machine is the one whose HAProxy forwarded the request, and
 * its value names the backend.
 */
export const edgeRequests: DataModel = {
  refuses: ({ url, address }) => {
    if (address !== undefined) return 'expected `to`, found an `address`: that is for Pacemaker';
    return url === undefined
      ? undefined
      : 'expected a path, found a url: that is for attached projects';
  },
  prepare: async () => undefined,
  open: (machines, { clock, clientIndex, timeoutMs, settings }) =>
    openFailoverClient({
      clock,
      timeoutMs,
      machines: endpointsOf(machines, clientIndex, settings),
      backOffMs: BACK_OFF_MS,
      connect: (endpoint, withinMs) =>
        openSession(endpoint, machines, Math.min(withinMs, CONNECT_WITHIN_MS)),
    }),
};

interface Destination extends Endpoint {
  /** The backends that may respond. */
  readonly expected: readonly string[];
}

/** Each client has one endpoint. It does not switch to another machine while its own is down. */
function endpointsOf(
  machines: readonly Machine[],
  client: number,
  { to = 'virtual-address' }: WorkloadSettings,
): readonly Destination[] {
  const machine = machines[client % machines.length];
  if (machine === undefined) throw new RangeError('the load balancer has no machine');
  const { name, address } = machine;
  const allMachines = machines.map((one) => one.name);
  const shared = { port: PUBLIC_PORT, expected: allMachines };
  switch (to) {
    case 'virtual-address':
      return [{ name: 'virtual address', address: virtualAddress(machine), ...shared }];
    case 'each-machine':
      return [{ name, address, ...shared }];
    case 'each-backend':
      return [{ name, address, port: BACKEND_PORT, expected: [name] }];
    default:
      throw new RangeError(
        `requests to: expected virtual-address, each-machine or each-backend, found ${to}`,
      );
  }
}

async function openSession(
  destination: Destination,
  machines: readonly Host[],
  withinMs: number,
): Promise<Session> {
  const connection = await connectHttp(destination, withinMs);
  const { expected } = destination;
  return {
    get broken() {
      return connection.closed;
    },
    destroy: connection.destroy,
    execute: async ({ value: path }) => {
      try {
        const answer = await connection.ask({ path: pathOf(path) }, ANSWER_WITHIN_MS);
        return outcomeOf(answer, { machines, destination });
      } catch (thrown) {
        connection.destroy();
        const value = { backend: null, status: null, expected: [...expected] };
        return { ...classifyError(thrown), value };
      }
    },
  };
}

const pathOf = (value: Json): string => (typeof value === 'string' ? value : '/');

interface Route {
  readonly machines: readonly Host[];
  readonly destination: Destination;
}

function outcomeOf({ status, headers }: HttpResponse, { machines, destination }: Route): Outcome {
  const backend = headerOf(headers['x-backend']);
  const through = machines.find(
    ({ name, address }) => headers['x-edge'] === name || headers['x-through'] === address,
  );
  const machine = through?.name ?? destination.name;
  const value = { backend, status, expected: [...destination.expected] };
  if (status === 200) return { type: 'ok', machine, value };
  const classified: Classified = classifyStatus(status, backend);
  return { ...classified, machine, value };
}

const headerOf = (value: string | string[] | undefined): string | null =>
  typeof value === 'string' ? value : null;

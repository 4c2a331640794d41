import { connect } from 'node:net';
import type { AttachedProject } from '../../../core/cluster/attached-project.ts';
import { codeOf, messageOf } from '../../../core/errors/errors.ts';
import type {
  Client,
  DataModel,
  Outcome,
  WorkloadClientOptions,
  WorkloadSettings,
} from '../../../core/model/system.ts';
import {
  type Destination,
  dataModelAt,
  destinationOf,
  type Endpoint,
  endpointsOf,
  type InvalidDestination,
} from './destination.ts';

/**
 * The `tcp` data model: connects to a port of a project and disconnects without sending anything.
 * Each operation has its own connection, so one that hangs does not block others.
 */
export const tcpConnects = (project: AttachedProject): DataModel =>
  dataModelAt(
    (settings) => destinationIn(settings, project),
    (asked, machines, { clock, clientIndex, timeoutMs }) =>
      clientOf(endpointsOf(asked, machines, clientIndex), { clock, timeoutMs }),
  );

function destinationIn(
  { port }: WorkloadSettings,
  project: AttachedProject,
): Destination | InvalidDestination {
  const [, host = '', number] = String(port).match(/^(.+):(\d+)$/) ?? [];
  return destinationOf({ host, port: Number(number) }, project);
}

type Timeouts = Pick<WorkloadClientOptions, 'clock' | 'timeoutMs'>;

/** A client that moves on to the next endpoint after a failed connection. */
function clientOf(endpoints: readonly Endpoint[], patience: Timeouts): Client {
  let attempts = 0;
  return {
    invoke: async () => {
      const endpoint = endpoints[attempts % endpoints.length];
      if (endpoint === undefined) throw new RangeError('a client needs an endpoint');
      const outcome = await tryConnect(endpoint, patience);
      if (outcome.type !== 'ok') attempts += 1;
      return outcome;
    },
    [Symbol.asyncDispose]: async () => undefined,
  };
}

/** After these errors, the connection was certainly not accepted. */
const DEFINITE: readonly string[] = ['ECONNREFUSED', 'EHOSTUNREACH', 'ENETUNREACH'];

function tryConnect(
  { name: machine, address, port }: Endpoint,
  { clock, timeoutMs }: Timeouts,
): Promise<Outcome> {
  return new Promise((settle) => {
    const socket = connect({ host: address, port });
    const end = (outcome: Outcome) => {
      inTime();
      socket.destroy();
      settle(outcome);
    };
    const inTime = clock.alarm(timeoutMs, () => {
      const message = `no connection within ${timeoutMs} ms`;
      end({ type: 'info', machine, error: { code: 'NO_ANSWER', message } });
    });
    socket.once('connect', () => end({ type: 'ok', machine }));
    socket.on('error', (thrown) => {
      const code = codeOf(thrown);
      const type = DEFINITE.includes(code) ? 'fail' : 'info';
      end({ type, machine, error: { code, message: messageOf(thrown) } });
    });
  });
}

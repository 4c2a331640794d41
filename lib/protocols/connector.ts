import { monotonicClock } from '../core/async/clock.ts';
import { within } from '../core/async/within.ts';
import { messageOf } from '../core/errors/errors.ts';
import type { Host } from '../model/cluster/machine.ts';
import type {
  Client,
  Observation,
  Watcher,
  WorkloadClientOptions,
} from '../model/scenario/system.ts';
import type { Writers } from './bulk.ts';
import { greeted } from './bulk.ts';
import { openFailoverClient } from './failover-client.ts';
import { CONNECT_WITHIN_MS, LoginRefused, type Members, serversFor } from './members.ts';
import { pollOver } from './polling.ts';
import { firstOf, type Server, serverOn } from './servers.ts';
import { type Classified, type Connection, type Execute, sessionOver } from './session.ts';

/** What a protocol must know about its product's driver. */
export interface Driver<C extends Connection> {
  /** Connects to `endpointOf(server, inRun)` and to nothing else, and logs in. */
  connect(server: Server, inRun: Host, withinMs: number): Promise<C>;
  /** A request that changes nothing, and that a server rejects without a valid login. */
  ping(connection: C, server: Server): Promise<unknown>;
  /** Whether an error means that the server is up, and rejects the credentials. */
  isRefusal(thrown: unknown): boolean;
  classify(thrown: unknown): Classified;
}

/** The ways in which a protocol uses connections. Every wait is bounded, and every connection gets closed. */
export interface Connector<C extends Connection> {
  /** The servers to which clients connect: the proxies, or else the nodes. */
  readonly fronts: readonly Server[];
  /** Runs `work` on a new connection. */
  use<T>(server: Server, inRun: Host, work: (connection: C) => Promise<T>): Promise<T>;
  logIn(server: Server, inRun: Host): Promise<void>;
  /** For bulk data: the ways to connect to `fronts`. `greet` rejects if a server takes no writes. The caller closes. */
  writers(greet: (connection: C, server: Server) => Promise<unknown>): Writers<C>;
  /** For bulk data: connects to the node on a machine. The caller closes. */
  reader(machine: Host): Promise<C>;
  /** Polls the node on a machine, or else its monitor. */
  watch(
    observe: (connection: C, server: Server) => Promise<Observation>,
  ): (machine: Host) => Watcher;
  /** A client that moves to the next of `fronts` if its server does not serve. */
  open(machines: readonly Host[], options: WorkloadClientOptions, client: ClientOf<C>): Client;
}

export interface ClientOf<C> {
  readonly execute: Execute<C>;
  /**
   * Runs on each new connection. It rejects if this server is not the one to use, such as a replica. It resolves to the
   * server that answers, which behind a proxy may be a node.
   */
  readonly greet?: (connection: C, server: Server) => Promise<Server>;
}

const BACK_OFF_MS = 100;

/** A final read takes longer after a long run, so each operation of the load adds to its time. */
const WORK_WITHIN_MS = { first: 60_000, perOperation: 0.02 };

/** The operations that the clients of a system have sent. It may have a connector for each of several users. */
const loads = new WeakMap<Members, { operations: number }>();

export function connectorOf<C extends Connection>(
  members: Members,
  driver: Driver<C>,
): Connector<C> {
  const { nodes, monitors, entries } = members;
  const fronts = entries.length > 0 ? entries : nodes;
  const load = loads.getOrInsert(members, { operations: 0 });
  const connect: Driver<C>['connect'] = (server, inRun, withinMs) => {
    const opening = driver.connect(server, inRun, withinMs);
    return inTime(server, withinMs, opening).catch((error: unknown) => {
      opening.then(
        (late) => late.destroy(),
        () => 'it never opened',
      );
      throw error;
    });
  };
  const markRefusal = (error: unknown): never => {
    throw driver.isRefusal(error) ? new LoginRefused(messageOf(error), { cause: error }) : error;
  };
  const useWithin =
    (withinMs: number): Connector<C>['use'] =>
    async (server, inRun, work) => {
      const connection = await connect(server, inRun, CONNECT_WITHIN_MS);
      try {
        return await inTime(server, withinMs, work(connection));
      } finally {
        connection.destroy();
      }
    };
  return {
    fronts,
    use: (server, inRun, work) => {
      const { first, perOperation } = WORK_WITHIN_MS;
      const seconds = Math.floor((first + perOperation * load.operations) / 1_000);
      return useWithin(seconds * 1_000)(server, inRun, work);
    },
    writers: (greet) => (machines) =>
      serversFor(members, fronts, 0).map(
        (server) => () =>
          greeted(connect(server, firstOf(machines), CONNECT_WITHIN_MS), (open) =>
            greet(open, server),
          ),
      ),
    reader: (machine) => connect(serverOn(nodes, machine), machine, CONNECT_WITHIN_MS),
    logIn: async (server, inRun) => {
      try {
        await useWithin(CONNECT_WITHIN_MS)(server, inRun, (open) => driver.ping(open, server));
      } catch (error) {
        markRefusal(error);
      }
    },
    watch: (observe) => (machine) => {
      const server = serverOn([...nodes, ...monitors], machine);
      return pollOver(
        (withinMs) => connect(server, machine, withinMs).catch(markRefusal),
        (connection) => observe(connection, server).catch(markRefusal),
      );
    },
    open: (machines, { clock, clientIndex, timeoutMs }, { execute, greet }) =>
      openFailoverClient({
        clock,
        timeoutMs,
        backOffMs: BACK_OFF_MS,
        machines: () => serversFor(members, fronts, clientIndex),
        connect: async (server, withinMs) => {
          const connection = await connect(server, firstOf(machines), withinMs);
          try {
            const { machine } = greet
              ? await inTime(server, withinMs, greet(connection, server))
              : server;
            const session = sessionOver(connection, {
              machine,
              execute: (open, operation) => {
                load.operations += 1;
                return execute(open, operation);
              },
              classify: driver.classify,
            });
            return Object.assign(session, { ping: () => driver.ping(connection, server) });
          } catch (error) {
            connection.destroy();
            throw error;
          }
        },
      }),
  };
}

/** Rejects if a server's answer takes longer. */
export async function inTime<T>({ id }: Server, withinMs: number, work: Promise<T>): Promise<T> {
  const answer = await within(monotonicClock, withinMs, work);
  if (answer !== 'late') return answer.value;
  throw new Error(`${id}: no response within ${withinMs / 1_000} s`);
}

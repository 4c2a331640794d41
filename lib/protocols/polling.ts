import { monotonicClock } from '../core/async/clock.ts';
import { within } from '../core/async/within.ts';
import { wordsOf } from '../core/errors/client-errors.ts';
import { unreadableField } from '../core/errors/unreadable-answer.ts';
import type { Machine } from '../model/cluster/machine.ts';
import { serviceNameOf } from '../model/deployment/plan.ts';
import {
  anyValueOf,
  type Observation,
  type Redundancy,
  type States,
  type Watcher,
} from '../model/scenario/system.ts';
import { isRefusal } from './members.ts';

export const unreachable: Observation = { reachable: false, role: 'none', members: [], state: {} };

/** The observation of a status check that got an error. */
export const failedCheck = (thrown: unknown): Observation => ({
  ...unreachable,
  error: wordsOf(thrown),
  ...(isRefusal(thrown) && { isRefused: true }),
  ...unreadableField(thrown),
});

/** A node that does not respond within this time counts as unreachable. */
const POLL_TIMEOUT_MS = 500;

interface Polled {
  readonly lost: unknown;
  destroy(): void;
}

interface PollOptions {
  /**
   * What a poll does if the connection was lost since the poll before. By default it reports the
   * node as unreachable, and the next poll connects again.
   */
  readonly ifLost?: 'report' | 'reconnect';
}

/** Polls over a dedicated connection, which is opened again after an error or a timeout. */
export function pollOver<Connection extends Polled>(
  connect: (withinMs: number) => Promise<Connection>,
  ask: (connection: Connection) => Promise<Observation>,
  { ifLost = 'report' }: PollOptions = {},
): Watcher {
  let open: Promise<Connection> | undefined;
  const drop = (): void => {
    open?.then(
      (connection) => connection.destroy(),
      () => 'it never opened',
    );
    open = undefined;
  };
  const poll = async (): Promise<Observation> => {
    const mayReconnect = ifLost === 'reconnect' && open !== undefined;
    open ??= connect(POLL_TIMEOUT_MS);
    const connection = await open;
    if (!connection.lost) return ask(connection);
    if (!mayReconnect) throw new Error('the connection is lost');
    drop();
    return poll();
  };
  return {
    observe: async () => {
      const answer = await within(monotonicClock, POLL_TIMEOUT_MS, poll()).catch(failedCheck);
      if (answer !== 'late' && 'value' in answer) return answer.value;
      drop();
      return answer === 'late' ? unreachable : answer;
    },
    [Symbol.asyncDispose]: async () => drop(),
  };
}

/** Each poll asks Docker, which costs more than asking a server. */
export const CONTAINER_POLL_MS = 500;

/** Polls only whether the containers of a system on a machine are running. */
export const watchContainers =
  (system: string, role: Observation['role']) =>
  (machine: Machine): Watcher => ({
    observe: async () => {
      const own = machine.services.filter((service) => service.system === system);
      const states = await Promise.all(
        own.map(async (service) => {
          const { facts = {} } = await service.state().catch(() => ({ facts: undefined }));
          return [service.name, facts['container'] ?? 'unknown'] as const;
        }),
      );
      const reachable = states.every(([, state]) => state === 'running');
      return { reachable, role, members: [machine.name], state: Object.fromEntries(states) };
    },
    [Symbol.asyncDispose]: async () => undefined,
  });

/** What `watchContainers` reports for these containers. The values depend on the platform. */
export const containerStates = (containers: readonly { readonly id: string }[]): States =>
  anyValueOf(...containers.map(serviceNameOf));

/** For a system whose replication cannot be seen. That all nodes are up is not known to be redundancy. */
export function allUp(observations: ReadonlyMap<string, Observation>): Redundancy {
  const down = [...observations].filter(([, { reachable }]) => !reachable).map(([name]) => name);
  return {
    full: down.length === 0,
    detail: down.length === 0 ? 'all are up' : `down: ${down.join(', ')}`,
    known: false,
  };
}

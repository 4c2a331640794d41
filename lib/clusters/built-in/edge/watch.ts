import { sum } from '../../../core/lists.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import {
  anyValueOf,
  type Observation,
  type Redundancy,
  type States,
  type Watcher,
} from '../../../model/scenario/system.ts';
import { keepAliveAgent, requestHttp } from '../../../protocols/http/request.ts';
import { STATE_PORT, STATS_PORT, statePage, type VirtualAddress } from './names.ts';
import { watchVipOwnership } from './vip-ownership.ts';

/** A slower response counts as no response. */
const ANSWER_WITHIN_MS = 500;

/**
 * Watches one machine. Its role comes from its kernel (vip-ownership.ts): the `primary` has the
 * first virtual IP. This works even if clients cannot reach it, or if its keepalived is dead or
 * reports another state. The other facts are reported by HAProxy and keepalived.
 */
export function watchEdge(
  machine: Machine,
  all: readonly Machine[],
  addresses: readonly VirtualAddress[],
  exceptBackends: readonly string[] = [],
): Watcher {
  const holds = addresses.map((which) => ({ which, hold: watchVipOwnership(machine, all, which) }));
  const agent = keepAliveAgent();
  const ask = async <T>(port: number, path: string, take: (body: string) => T) => {
    const how = { agent, withinMs: ANSWER_WITHIN_MS };
    return take((await requestHttp({ address: machine.address, port, path }, how)).body);
  };
  // Remembered while HAProxy is down: its servers will not be seen to come back either.
  let hidesServers = false;
  const statsOf = (body: string): Pick<PollResult, 'servers' | 'atLimit'> => {
    const servers = serversIn(body, exceptBackends);
    hidesServers = servers === undefined;
    return { servers: servers ?? [], atLimit: limitsReachedIn(body) };
  };
  return {
    observe: async () => {
      const [stats, keepalived] = await Promise.all([
        ask(STATS_PORT, '/stats;csv', statsOf).catch(() => ({ servers: undefined, atLimit: [] })),
        Promise.all(
          addresses.map((which) => ask(STATE_PORT, statePage(which), (body) => body.trim())),
        ).catch(() => undefined),
      ]);
      // Check the virtual IPs last, so that the result is not stale after waiting for a service.
      const held = await Promise.all(
        holds.map(async ({ which, hold }) => ((await hold.holds()) ? [which] : [])),
      ).catch(() => []);
      return observationOf(machine, addresses, {
        held: held.flat(),
        ...stats,
        hidesServers,
        keepalived,
      });
    },
    [Symbol.asyncDispose]: async () => agent.destroy(),
  };
}

interface PollResult {
  readonly held: readonly VirtualAddress[];
  /** Undefined if HAProxy does not respond. */
  readonly servers: readonly BackendServer[] | undefined;
  readonly atLimit: readonly string[];
  /**
   * Whether HAProxy's last response was not its statistics: they need a password, or have another
   * URI.
   */
  readonly hidesServers: boolean;
  /** keepalived's state for each virtual IP. Undefined if it does not respond. */
  readonly keepalived: readonly string[] | undefined;
}

function observationOf(
  { name }: Machine,
  [first]: readonly VirtualAddress[],
  { held, servers, atLimit, hidesServers, keepalived }: PollResult,
): Observation {
  const answers = servers !== undefined || keepalived !== undefined;
  const idle = keepalived === undefined ? 'none' : 'replica';
  return {
    reachable: answers || held.length > 0,
    role: held.some((which) => which === first) ? 'primary' : idle,
    members: [name],
    state: {
      holds: held.join(' '),
      keepalived: keepalived?.join(' ') ?? 'no answer',
      servers:
        servers === undefined ? 'no answer' : hidesServers ? 'unknown' : healthyCount(servers),
      ...(hidesServers && { hidesServers }),
      ...(atLimit.length > 0 && { connections: atLimit.join(', ') }),
      inUse: (servers ?? [])
        .filter(isInUse)
        .map((server) => server.name)
        .join(' '),
    },
  };
}

export const EDGE_STATES: States = {
  ...anyValueOf('holds', 'keepalived', 'servers', 'inUse', 'connections'),
  hidesServers: ['true'],
};

const healthyCount = (servers: readonly BackendServer[]): string =>
  `${servers.filter(isHealthy).length} of ${servers.length}`;

/** One server as an HAProxy sees it. */
interface BackendServer {
  readonly name: string;
  /** UP, DOWN, `UP 1/3` (going down), `no check` ...: HAProxy management guide, 9.1. */
  readonly status: string;
}

/** The `type` of a row. The others are 1 (backend) and 3 (listener, with `option socket-stats`). */
const FRONTEND = '0';
const SERVER = '2';

/**
 * The servers in HAProxy's statistics in CSV, except those of some backends. Undefined if the text is something else,
 * such as the page that asks for the password of `stats auth`.
 */
export function serversIn(
  csv: string,
  except: readonly string[] = [],
): readonly BackendServer[] | undefined {
  return rowsIn(csv)
    ?.filter(({ type, pxname = '' }) => type === SERVER && !except.includes(pxname))
    .map(({ svname = '', status = '' }) => ({ name: svname, status }));
}

/**
 * The frontends and servers that have as many connections as their `maxconn` allows. The statistics lack the limit of
 * the process, but a frontend without a limit of its own shows it.
 */
export function limitsReachedIn(csv: string): readonly string[] {
  const rows = rowsIn(csv) ?? [];
  const frontends = rows.filter(({ type }) => type === FRONTEND);
  const total = sum(frontends, ({ scur }) => Number(scur));
  if (total > 0 && total === Math.max(...frontends.map(({ slim }) => Number(slim))))
    return [`HAProxy has reached maxconn (${total})`];
  return rows
    .filter(({ type }) => type === FRONTEND || type === SERVER)
    .filter(({ scur, slim }) => Number(slim) > 0 && Number(scur) >= Number(slim))
    .map(({ pxname, svname, slim }) => `${pxname}/${svname} has reached maxconn (${slim})`);
}

function rowsIn(csv: string): readonly Readonly<Record<string, string | undefined>>[] | undefined {
  const [head = '', ...rows] = csv.trim().split('\n');
  const columns = head.replace(/^# /, '').split(',');
  if (!['svname', 'status', 'type'].every((name) => columns.includes(name))) return undefined;
  const read = ['pxname', 'svname', 'status', 'type', 'scur', 'slim'];
  return rows
    .map((row) => row.split(','))
    .map((values) => Object.fromEntries(read.map((name) => [name, values[columns.indexOf(name)]])));
}

/** Whether the server gets requests. An unchecked server always does. */
export const isInUse = ({ status }: BackendServer): boolean =>
  status.startsWith('UP') || status === 'no check';

/** Whether the server is healthy and has no failed check. */
export const isHealthy = ({ status }: BackendServer): boolean =>
  status === 'UP' || status === 'no check';

/**
 * Redundancy is full if each virtual IP has one owner, every HAProxy has all its servers, and every
 * keepalived could take over. If an HAProxy does not show its statistics, the cluster can form, but
 * its redundancy is unknown.
 */
export function edgeRedundancy(
  observations: ReadonlyMap<string, Observation>,
  addresses: readonly VirtualAddress[],
): Redundancy {
  const seen = [...observations];
  const masters = addresses.map((which) =>
    seen.filter(([, { state }]) => words(state['holds']).includes(which)).map(([name]) => name),
  );
  const balancing = seen.filter(
    ([, { state }]) => state['servers'] === 'unknown' || isComplete(state['servers']),
  );
  const ready = seen.filter(([, { state }]) => canTakeOver(state['keepalived']));
  const count = seen.length;
  const isHidden = seen.some(([, { state }]) => state['hidesServers'] === true);
  return {
    full:
      masters.every(({ length }) => length === 1) &&
      balancing.length === count &&
      ready.length === count,
    detail: [
      ...masters.map((names, index) => `${nameOf(index, addresses)} at ${ownerNames(names)}`),
      `${ready.length} of ${count} keepalived ready`,
      `${balancing.length} of ${count} HAProxy ${isHidden ? 'respond, but do not show their servers' : 'with all servers'}`,
    ].join(', '),
    ...(isHidden && { known: false }),
  };
}

const ownerNames = (names: readonly string[]): string => names.join(' and ') || 'no machine';

/** A single address needs no name. */
const nameOf = (index: number, addresses: readonly VirtualAddress[]): string =>
  addresses.length === 1 ? 'virtual IP' : `${addresses[index]} virtual IP`;

const words = (text: unknown): readonly string[] => String(text ?? '').split(' ');

/** Whether a count from the watcher, such as `3 of 3`, is complete. */
const isComplete = (servers: unknown): boolean => {
  const [up, all] = String(servers).split(' of ');
  return up === all && Number(all) > 0;
};

const canTakeOver = (states: unknown): boolean =>
  words(states).every((state) => state === 'MASTER' || state === 'BACKUP');

import type { Machine } from '../../core/cluster/machine.ts';
import type { Observation, Watcher } from '../../core/model/system.ts';
import { keepAliveAgent, requestHttp } from '../../protocols/http/request.ts';
import { type BackendServer, isHealthy, isInUse, serversIn } from './haproxy/stats.ts';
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
  const serversOf = (body: string): readonly BackendServer[] => {
    const servers = serversIn(body, exceptBackends);
    hidesServers = servers === undefined;
    return servers ?? [];
  };
  return {
    observe: async () => {
      const [servers, keepalived] = await Promise.all([
        ask(STATS_PORT, '/stats;csv', serversOf).catch(() => undefined),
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
        servers,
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
  { held, servers, hidesServers, keepalived }: PollResult,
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
      inUse: (servers ?? [])
        .filter(isInUse)
        .map((server) => server.name)
        .join(' '),
    },
  };
}

const healthyCount = (servers: readonly BackendServer[]): string =>
  `${servers.filter(isHealthy).length} of ${servers.length}`;

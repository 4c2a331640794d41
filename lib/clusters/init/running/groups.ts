import { isStateless, protocols } from '../../../protocols/index.ts';
import type { WireProtocol } from '../../../protocols/protocol.ts';
import type { Listener } from './project.ts';
import { type RouteOptions, type Routes, serversBehind } from './routes.ts';
import { groupsBy, linkedGroups, type Survey } from './survey.ts';

/** The listeners that make up one system. */
export interface Group {
  readonly protocol: WireProtocol;
  readonly nodes: readonly Listener[];
  readonly monitors: readonly Listener[];
  /** The ports of proxies that lead only to these nodes. The one that clients most likely use is first. */
  readonly entries: readonly Listener[];
  /**
   * Set if the server runs under a cluster manager, on one machine at a time: the ids of that manager on all machines.
   */
  readonly managers?: readonly string[];
}

/** Sorts the listeners of a project into systems. A container is a node or a monitor of at most one. */
export function groupsOf(
  { listeners, links }: Survey,
  { routes, logins }: Pick<RouteOptions, 'logins'> & { readonly routes: Routes },
): readonly Group[] {
  const proxies = [...routes.keys()];
  const taken = new Set<string>();
  // No request passes a standby proxy, which only listens at the virtual IP of the active one.
  const standbys = listeners.filter(({ address, virtualIp, port }) =>
    proxies.some(
      (one) => address === virtualIp && one.virtualIp === virtualIp && one.port === port,
    ),
  );
  // A proxy's other ports are for its statistics and its administration.
  const isServer = ({ id, address, virtualIp }: Listener) =>
    address !== virtualIp &&
    !taken.has(id) &&
    [...proxies, ...standbys].every((one) => one.id !== id);
  const serversOf = (spoken: string, usual: readonly number[] = []): readonly Listener[] => {
    const behind = [...routes.values()].flat();
    const ranked = rankedBy(
      listeners.filter((one) => one.spoken === spoken && isServer(one)),
      (one) => [
        !behind.includes(one),
        logins.get(one) === undefined,
        one.hasTls,
        !usual.includes(one.port),
      ],
    );
    return listeners.filter((one) => one === ranked.find(({ id }) => id === one.id));
  };
  const groupOf = (protocol: WireProtocol, nodes: readonly Listener[]): Group => {
    const isNode = (id: string) => nodes.some((one) => one.id === id);
    const monitors = (protocol.monitors ? serversOf(protocol.monitors.name) : []).filter(
      ({ id, signature }) =>
        signature.program !== undefined || links.some(({ from, to }) => from === id && isNode(to)),
    );
    for (const { id } of [...nodes, ...monitors]) taken.add(id);
    const entries = proxies.filter(
      (one) =>
        one.spoken === protocol.name && serversBehind(one, routes).every(({ id }) => isNode(id)),
    );
    const inner = entries.flatMap((one) => routes.get(one) ?? []);
    // Of a database's ports, the one for writes leads to the fewest servers.
    const spread = (one: Listener) =>
      serversBehind(one, routes).length * (isStateless(one) ? -1 : 1);
    return {
      protocol,
      nodes,
      monitors,
      entries: rankedBy(entries, (one) => [
        inner.includes(one),
        one.virtualIp === undefined,
        one.hasTls,
        spread(one),
      ]),
    };
  };
  const shareProxy = (one: Listener, other: Listener): boolean =>
    proxies.some((proxy) =>
      [one, other].every((server) => serversBehind(proxy, routes).includes(server)),
    );
  const areOneSite = (one: Listener, other: Listener): boolean =>
    one.service === other.service ||
    (one.port === other.port && (one.virtualIp ?? other.virtualIp) !== undefined) ||
    shareProxy(one, other);
  return protocols.flatMap((protocol) => {
    const servers = serversOf(protocol.name, Object.values(protocol.usualPorts));
    // Servers behind one proxy port are one cluster for its clients, even if they have failed to join each other.
    const groups =
      protocol.servers === 'replicating'
        ? linkedGroups(servers, links, shareProxy)
        : groupsBy(servers, protocol.servers === 'stateless' ? areOneSite : () => true);
    return groups.map((nodes) => groupOf(protocol, nodes));
  });
}

/** Sorts by the first key that differs, the lowest first. */
const rankedBy = <T>(
  all: readonly T[],
  keysOf: (one: T) => readonly (number | boolean)[],
): readonly T[] =>
  all.toSorted((one, other) => {
    const theirs = keysOf(other);
    return (
      keysOf(one)
        .map((key, index) => Number(key) - Number(theirs[index]))
        .find(Boolean) ?? 0
    );
  });

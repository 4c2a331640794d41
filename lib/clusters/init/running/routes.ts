import { sum } from '../../../core/lists.ts';
import type { Login } from '../../../protocols/discovery.ts';
import { exchange, PADDING } from '../../../protocols/discovery.ts';
import { isStateless } from '../../../protocols/index.ts';
import { accessTo, type LoginSearch, loginsFor } from './logins.ts';
import type { Listener } from './project.ts';
import type { Link } from './survey.ts';

/** For each port of a proxy, the listeners to which it passes requests on. */
export type Routes = ReadonlyMap<Listener, readonly Listener[]>;

export interface RouteOptions extends LoginSearch {
  readonly listeners: readonly Listener[];
  /**
   * The first login of each listener. For a web proxy, tracing replaces it by the virtual host that the proxy passes
   * on.
   */
  readonly logins: Map<Listener, Login | undefined>;
}

/** HAProxy's default checks take 6 s to give up on a server. */
const FAILS_OVER_WITHIN_MS = 8_000;

/**
 * Finds the proxies, whatever product they are. A proxy has the handshake of its servers. But if it gets large
 * requests, its container sends large packets on to one of them, and that of a server does not.
 */
export async function traceRoutes(options: RouteOptions, links: readonly Link[]): Promise<Routes> {
  const { listeners, logins, candidates, signal } = options;
  const routes = new Map<Listener, readonly Listener[]>();
  const isStatusPage = ({ id }: Listener): boolean => {
    const own = listeners.filter((one) => one.id === id && !isStateless(one));
    return own.length > 0 && !own.some((one) => routes.has(one));
  };
  // Cluster peers exchange large packets anyway, and would look like proxies. The difference is that a peer connects
  // back, while a server never connects to its proxy.
  const isPeerOf = (one: Listener, { id }: Listener): boolean =>
    !isStateless(one) &&
    links.some(({ from, to, port }) => from === id && to === one.id && port === one.port);
  for (const one of listeners.toSorted((a, b) => Number(isStateless(a)) - Number(isStateless(b)))) {
    signal?.throwIfAborted();
    if (isStateless(one) && isStatusPage(one)) continue;
    // A web proxy may pass on only the requests for some virtual hosts.
    for (const login of isStateless(one) ? loginsFor([one], candidates) : [logins.get(one)]) {
      const traced = await reachedFrom(one, [], { ...options, logins: new Map([[one, login]]) });
      const reached = traced.length > 0 ? traced : await behindSocket(one, options);
      if (reached.every((server) => isPeerOf(one, server))) continue;
      routes.set(one, reached);
      logins.set(one, login);
      break;
    }
  }
  // Find backup web servers. They get requests only while the others are down, and only the proxy links them to the
  // others.
  for (const [proxy, first] of routes) {
    const isSpare = (one: Listener) =>
      isStateless(one) &&
      first.some(({ spoken, port }) => spoken === one.spoken && port === one.port) &&
      ![...routes].flat(2).includes(one) &&
      listeners.every(({ id, spoken }) => id !== one.id || spoken === one.spoken);
    while (listeners.some(isSpare)) {
      const known = routes.get(proxy) ?? [];
      const more = await reachedFrom(proxy, known, options);
      if (more.length === 0) break;
      routes.set(proxy, [...known, ...more]);
    }
  }
  return routes;
}

/** No packet shows a request on a Unix socket, so the server is asked. Containers may share a socket in a volume. */
async function behindSocket(proxy: Listener, options: RouteOptions): Promise<readonly Listener[]> {
  const login = options.logins.get(proxy);
  if (login === undefined) return [];
  const asked = proxy.protocol.discovery.portBehindSocket?.(accessTo(proxy, login, options));
  const port = await asked?.catch(() => undefined);
  const all = options.listeners.filter((one) => one.spoken === proxy.spoken && one.port === port);
  const near = all.length === 1 ? all : all.filter(({ machine }) => machine === proxy.machine);
  return near.filter(({ id }) => id !== proxy.id);
}

const LOOPBACK: readonly string[] = ['127.0.0.0/8', '::1'];

/** The listeners to which requests for this one are passed on, while some are blocked. */
export async function reachedFrom(
  proxy: Listener,
  blocked: readonly Listener[],
  options: RouteOptions,
): Promise<readonly Listener[]> {
  const { listeners, inspector, clock, signal } = options;
  const others = listeners.filter(({ id, spoken }) => id !== proxy.id && spoken === proxy.spoken);
  if (others.length === 0) return [];
  const addressesOf = ({ addresses, machine }: Listener) =>
    machine === proxy.machine ? [...addresses, ...LOOPBACK] : addresses;
  const socketsOf = (all: readonly Listener[]) =>
    all.flatMap((one) => addressesOf(one).map((address) => ({ address, port: one.port })));
  // Enough for a proxy that chooses at random, or by weight.
  const length = Math.min(8 * others.length, 40);
  const send = () =>
    Promise.allSettled(Array.from({ length }, (_, number) => sendLarge(proxy, number, options)));
  const reached = await inspector.trace(
    {
      from: proxy.id,
      to: socketsOf(others),
      blocked: socketsOf(blocked),
      leastBytes: PADDING.length / 2,
    },
    async () => {
      // The block must have no pause, because one good health check would undo the proxy's count.
      const failedOverAt = clock.now() + FAILS_OVER_WITHIN_MS;
      while (blocked.length > 0 && clock.now() < failedOverAt) {
        await send();
        await clock.sleep(1_000, signal);
      }
      await send();
      await clock.sleep(50, signal);
    },
  );
  // A health check with TLS sends large packets too, but only a few.
  const isNoise = sum(reached, ({ bytes }) => bytes) < (length * PADDING.length) / 3;
  if (isNoise && blocked.length === 0) return [];
  return others.filter((one) =>
    reached.some(({ address, port }) => port === one.port && addressesOf(one).includes(address)),
  );
}

/** No server replicates these requests. Without a login, plain bytes still pass a TCP proxy. */
function sendLarge(server: Listener, number: number, options: RouteOptions): Promise<unknown> {
  const { discovery } = server.protocol;
  const login = options.logins.get(server);
  const access = accessTo(server, login ?? {}, options);
  if (login !== undefined && discovery.sendLarge) return discovery.sendLarge(access, number);
  return exchange(access.endpoint, discovery.largeMessage?.(access, number) ?? `${PADDING}\r\n`);
}

/** The servers at the end of a proxy's routes, which may lead through other proxies. */
export function serversBehind(proxy: Listener, routes: Routes): readonly Listener[] {
  const seen = new Set([proxy]);
  for (const one of seen) for (const next of routes.get(one) ?? []) seen.add(next);
  return [...seen].filter((one) => !routes.has(one));
}

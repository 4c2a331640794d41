import { messageOf } from '../../../core/errors/errors.ts';
import { shortLine } from '../../../core/text/short-line.ts';
import { machineNamed } from '../../../model/cluster/machine.ts';
import { definitionOf } from '../../../model/deployment/plan.ts';
import type {
  Access,
  Discovery,
  LoadSearch,
  Login,
  ServerPlace,
  SettingsSearch,
} from '../../../protocols/discovery.ts';
import { type Line, missingPassword, portLines } from '../../../protocols/line.ts';
import type { TlsOptions } from '../../../protocols/options.ts';
import { firstOf } from '../../../protocols/servers.ts';
import { credentialOf } from '../../project/credentials.ts';
import { endpoints } from '../../project/directory.ts';
import { runFiles } from '../../project/run-files.ts';
import type { FoundCluster } from '../findings.ts';
import { certifiedNames, tlsLine } from './certificates.ts';
import type { Group } from './groups.ts';
import { acceptsTls } from './handshake.ts';
import {
  acceptedLogins,
  acceptsLogin,
  accessTo,
  type LoginSearch,
  logInAt,
  loginLines,
  systemAt,
} from './logins.ts';
import type { Listener } from './project.ts';
import { type RouteOptions, type Routes, reachedFrom, serversBehind } from './routes.ts';
import { monitorLines, namesOf, portsOf } from './settings.ts';
import { systemLogins } from './system-logins.ts';
import { type Attempt, trySystem } from './try-system.ts';

export interface ConfigureOptions extends RouteOptions {
  readonly routes: Routes;
  /** Gets the reason for each proxy that is not used, by its service. */
  readonly reasons: Map<string, string>;
}

/** Finds settings with which a group works as a system. If there are none, it returns the best with their problem. */
export async function configure(
  name: string,
  group: Group,
  options: ConfigureOptions,
): Promise<FoundCluster> {
  const { protocol, nodes } = group;
  const { findLoad, findSettings } = protocol.discovery;
  const entry = await entryOf(group, options);
  const front = entry ?? nodes.find(({ virtualIp }) => virtualIp !== undefined);
  const named = {
    name,
    protocol,
    nodes: namesOf(group.managers?.map((id) => ({ id })) ?? nodes, options),
    proxies: proxiesOf(entry, group, options),
    otherEntries: otherVirtualIps(front, entry === undefined ? nodes : group.entries),
  };
  const { hasTls } = firstOf(nodes);
  const placed = [
    ...portLines('port', portsOf(nodes), protocol.usualPorts[hasTls ? 'tls' : 'plain']),
    ...(await monitorLines(group, options)),
    ...(front === undefined
      ? []
      : [{ key: 'through', value: `${front.virtualIp ?? firstOf(named.proxies)}:${front.port}` }]),
    ...(group.managers ? [{ key: 'activePassive', value: true }] : []),
  ];
  if (findSettings !== undefined) {
    const found = await findSettings(settingsSearch({ ...named, lines: placed }, nodes, options));
    return { ...named, ...found, lines: [...placed, ...found.lines] };
  }
  const tls = await tlsLines({ nodes, front }, undefined, options);
  if (findLoad !== undefined) {
    const found = await findLoad(loadSearchFor(firstOf(nodes), entry, options));
    if ('problem' in found) return { ...named, ...found, lines: [...placed, ...tls] };
    const tried = { ...named, load: found.load, lines: [...placed, ...tls, ...found.lines] };
    return { ...tried, problem: (await trySystem(tried, options)).problem };
  }
  const best = await bestLogin(choicesFor(group, front, options), async (own, how) => {
    const cluster = { ...named, lines: [...placed, ...own] };
    const attempt = await trySystem(cluster, options, how);
    const hasLeader = protocol.discovery.primary === 'leader' && attempt.hasRoles;
    return { ...cluster, ...attempt, hasLeader };
  });
  const password = missingPassword(
    'password',
    'refer to the password, and set `user` if it has one',
  );
  return (
    best ?? {
      ...named,
      lines: [...placed, ...tls, password],
      problem: await whyNoLogin(nodes, options),
    }
  );
}

/** Each virtual IP fails over by itself, as in an active-active pair of load balancers. */
function otherVirtualIps(
  front: Listener | undefined,
  peers: readonly Listener[],
): readonly string[] {
  if (front?.virtualIp === undefined || front.protocol.followsUrls) return [];
  const all = peers.flatMap(({ port, virtualIps }) => (port === front.port ? virtualIps : []));
  return [...new Set(all)]
    .filter((one) => one !== front.virtualIp)
    .map((one) => `${one}:${front.port}`);
}

function loadSearchFor(
  node: Listener,
  entry: Listener | undefined,
  options: RouteOptions,
): LoadSearch {
  const { clock, signal, logins, read } = options;
  const front = entry ?? node;
  return {
    clock,
    signal,
    front: accessTo(front, logins.get(front) ?? {}, options),
    healthCheck: read.services.find(({ name }) => name === node.service)?.healthCheck ?? '',
    reachesNodes: async (login) =>
      entry === undefined ||
      (await reachedFrom(entry, [], { ...options, logins: new Map([[entry, login]]) })).length > 0,
  };
}

/**
 * Yields one list for each accepted login. The list has that login's settings once for each place for the workload's
 * data.
 */
async function* choicesFor(
  { protocol, nodes }: Group,
  front: Listener | undefined,
  options: ConfigureOptions,
): AsyncGenerator<readonly (readonly Line[])[]> {
  const fronts = front === undefined ? [] : [asFront(front, options)];
  const seen = new Set<string>();
  const variables = options.read.services.flatMap(({ environment }) => Object.values(environment));
  const client = protocol.discovery.clientSettings?.(variables) ?? [];
  for await (const { login, accepting } of systemLogins(nodes, options)) {
    const lines = loginLines(login, nodes, options);
    // Try each account only once: a server that trusts a user accepts every password.
    const account = JSON.stringify([login.user, login.vhost, login.database, !login.password]);
    if (lines === undefined || seen.has(account)) continue;
    if (!(await acceptsLogin(fronts, login, options))) continue;
    seen.add(account);
    const tls = await tlsLines({ nodes: accepting, front }, login, options);
    const all = accepting.map((server) => accessTo(server, login, options));
    const ports = options.listeners
      .filter(({ id }) => nodes.some((node) => node.id === id))
      .map((server) => accessTo(server, {}, options));
    const cache = await cacheLines(all, protocol.discovery, placeOf(nodes, options));
    yield ((await protocol.discovery.places?.(all, ports)) ?? [[]]).map((place) => [
      ...new Map(
        [...tls, ...lines, ...place, ...client, ...cache].map((one) => [one.key, one]),
      ).values(),
    ]);
  }
}

function placeOf(nodes: readonly Listener[], { read, listeners }: ConfigureOptions): ServerPlace {
  const { service, protocol } = firstOf(nodes);
  const hasDatabase = listeners.some((one) => one.protocol !== protocol && one.protocol.storesData);
  const { keepsNoFiles = false } = read.services.find(({ name }) => name === service) ?? {};
  return { isDisposable: nodes.length === 1 && keepsNoFiles && hasDatabase };
}

/** A system is a store unless every node is set up as a cache. */
async function cacheLines(
  nodes: readonly Access[],
  { whyCache }: Discovery,
  place: ServerPlace,
): Promise<readonly Line[]> {
  const [why, ...others] = await Promise.all(nodes.map(async (one) => whyCache?.(one, place)));
  if (why === undefined || others.includes(undefined)) return [];
  return [{ key: 'cache', value: true, comment: why }];
}

async function whyNoLogin(nodes: readonly Listener[], options: ConfigureOptions): Promise<string> {
  const refusing = nodes.find((one) => options.logins.get(one) === undefined);
  if (refusing === undefined) return 'its nodes have no login in common, and a run needs one';
  const refusal = await logInAt([refusing], {}, options).then(() => 'no answer', messageOf);
  return `${refusing.id} accepts no login that the project contains: ${shortLine(refusal)}`;
}

/**
 * Chooses the proxy port for writes. A port that also leads to replicas is tried last. It is not skipped, because the
 * deployment's clients may have no other, and that mistake must be tested.
 */
async function entryOf(group: Group, options: ConfigureOptions): Promise<Listener | undefined> {
  const replicas = group.entries.length === 0 ? [] : await replicasIn(group, options);
  const reachesReplica = (entry: Listener): number =>
    Number(serversBehind(entry, options.routes).some((one) => replicas.includes(one)));
  const ranked = group.entries.toSorted(
    (one, other) => reachesReplica(one) - reachesReplica(other),
  );
  for (const entry of ranked) {
    const why = await whyUnusable(entry, { nodes: group.nodes, replicas }, options);
    if (why === undefined) return entry;
    options.reasons.set(
      entry.service,
      `a proxy whose port ${entry.port} ${why}, so the load goes to the nodes`,
    );
  }
  return undefined;
}

async function whyUnusable(
  entry: Listener,
  { nodes, replicas }: Readonly<Record<'nodes' | 'replicas', readonly Listener[]>>,
  options: ConfigureOptions,
): Promise<string | undefined> {
  if (serversBehind(entry, options.routes).every((one) => replicas.includes(one)))
    return 'leads only to replicas';
  if (!entry.hasTls && firstOf(nodes).hasTls && !entry.protocol.followsUrls)
    return 'has no TLS, although the nodes have';
  let why: string | undefined;
  for await (const { login } of systemLogins(nodes, options)) {
    if (await acceptsLogin([asFront(entry, options)], login, options)) return undefined;
    why = 'has no login in common with the nodes';
  }
  return why;
}

/** The nodes that follow a primary. Every broker takes writes, and so do servers that replicate from each other. */
async function replicasIn(
  { protocol, nodes }: Group,
  options: ConfigureOptions,
): Promise<readonly Listener[]> {
  if (protocol.discovery.primary !== 'only-writer') return [];
  const roleOf = async (node: Listener, login: Login = {}) => {
    await using watcher = systemAt(node, login, options).watch(
      machineNamed(options.machines, node.machine),
      [],
    );
    return (await watcher.observe()).role;
  };
  const roles = await Promise.all(nodes.map((one) => roleOf(one, options.logins.get(one))));
  return roles.includes('primary') ? nodes.filter((_, index) => roles[index] === 'replica') : [];
}

/** The names of the proxies behind an entry. For a virtual IP, these include the proxies to which it may move. */
function proxiesOf(
  entry: Listener | undefined,
  { entries }: Group,
  options: ConfigureOptions,
): readonly string[] {
  if (entry === undefined) return [];
  if (entry.virtualIp === undefined) {
    if (definitionOf(entry) === entry.service) return [entry.service];
    const alike = entries.filter(
      ({ service, port }) => service === entry.service && port === entry.port,
    );
    // `through` takes one name.
    return namesOf([entry, ...alike], options).slice(0, 1);
  }
  const isPeer = (one: Listener) =>
    one.port === entry.port && (entries.includes(one) || one.virtualIp === entry.virtualIp);
  return namesOf(options.listeners.filter(isPeer), options);
}

/** What a protocol gets to find the further settings of a system whose servers are known. */
function settingsSearch(
  cluster: FoundCluster,
  nodes: readonly Listener[],
  search: LoginSearch,
): SettingsSearch {
  const { read, machines } = search;
  return {
    node: accessTo(firstOf(nodes), {}, search),
    files: runFiles(read, nodes, () => machines),
    credential: (reference) => credentialOf(reference, nodes.map(definitionOf), read),
    logins: async function* () {
      for await (const login of acceptedLogins([firstOf(nodes)], search)) {
        const lines = loginLines(login, nodes, search);
        if (lines !== undefined) yield lines;
      }
    },
    tlsLine: (isAccepted) => tlsLine(read, firstOf(nodes).identity, isAccepted),
    attempt: async (more, workload) => {
      const protocol = { ...cluster.protocol, ...(workload && { workload, load: {} }) };
      const lines = [...cluster.lines, ...more];
      return (await trySystem({ ...cluster, protocol, lines }, search)).problem;
    },
  };
}

const MOST = { logins: 10, places: 6 };

/**
 * Finds the first login that can run the workload and see the roles of the nodes, or else the first that can run the
 * workload. If none can, it returns the first failure.
 *
 * @param logins for each login, its settings with each place for the workload's data
 */
export async function bestLogin<Settings, Tried extends Attempt>(
  logins: AsyncIterable<readonly Settings[]>,
  attempt: (settings: Settings, how: { readonly needsRoles: boolean }) => Promise<Tried>,
): Promise<Tried | undefined> {
  const withoutRoles: Settings[] = [];
  let failure: Tried | undefined;
  let count = 0;
  for await (const places of logins) {
    for (const settings of places.slice(0, MOST.places)) {
      const tried = await attempt(settings, { needsRoles: true });
      if (tried.isUnformed) return tried;
      if (tried.problem !== undefined) failure ??= tried;
      else if (tried.hasRoles) return tried;
      else withoutRoles.push(settings);
    }
    count += 1;
    if (count === MOST.logins) break;
  }
  for (const settings of withoutRoles) {
    const tried = await attempt(settings, { needsRoles: false });
    if (tried.problem === undefined || tried.isUnformed) return tried;
    failure ??= tried;
  }
  return failure;
}

/** The nodes of a system, and the proxy or the virtual IP to which its clients connect. */
interface Servers {
  readonly nodes: readonly Listener[];
  readonly front: Listener | undefined;
}

/**
 * The setting `tls` of a system, if its nodes or its proxy demand TLS. TLS that starts inside the protocol, as in
 * MySQL and PostgreSQL, is found only with a login.
 */
async function tlsLines(
  { nodes, front }: Servers,
  login: Login | undefined,
  options: RouteOptions,
): Promise<readonly Line[]> {
  const { read, plan, machines } = options;
  const node = firstOf(nodes);
  const fronts = front === undefined ? nodes : [asFront(front, options)];
  const nodesHaveTls = node.hasTls || login?.tls !== undefined;
  if (!nodesHaveTls && !firstOf(fronts).hasTls)
    return login && node.protocol.discovery.startsTls
      ? offeredTls(nodes, fronts, login, options)
      : [];
  const secured = [...new Set([...fronts, ...(nodesHaveTls ? nodes : [])])];
  const known = {
    ...node.identity,
    ...front?.identity,
    ...(!nodesHaveTls && { endsAt: 'proxy' as const }),
  };
  const isAccepted = async (tls: TlsOptions): Promise<boolean> => {
    if (!(front ?? node).hasTls)
      return login !== undefined && acceptsLogin(secured, { ...login, tls }, options, fronts);
    const endpointOf = endpoints(plan, tls, fronts);
    const results = secured.map((one) => acceptsTls(endpointOf(one, firstOf(machines))));
    return (await Promise.all(results)).every(Boolean);
  };
  return [await tlsLine(read, known, isAccepted, certifiedNames(read))];
}

/**
 * The setting `tls` for servers that only offer TLS, if an authority of the project verifies them. The deployment's
 * clients then use it. Many servers also offer a certificate that they have made themselves.
 */
async function offeredTls(
  nodes: readonly Listener[],
  fronts: readonly Listener[],
  login: Login,
  options: RouteOptions,
): Promise<readonly Line[]> {
  const { read } = options;
  const all = [...new Set([...fronts, ...nodes])];
  const accepts = (servers: readonly Listener[], tls: TlsOptions): Promise<boolean> =>
    acceptsLogin(servers, { ...login, tls }, options, fronts);
  if (!(await accepts(fronts, { insecure: true }))) return [];
  for (const known of all.length > fronts.length ? [{}, { endsAt: 'proxy' } as const] : [{}]) {
    const isAccepted = async (tls: TlsOptions): Promise<boolean> =>
      tls.ca !== undefined && accepts(tls.endsAt ? fronts : all, tls);
    const line = await tlsLine(read, known, isAccepted, certifiedNames(read));
    if (line.todo === undefined) return [line];
  }
  return [];
}

/** A proxy as clients use it: by its virtual IP, and with TLS if it has demanded that at the login. */
const asFront = (front: Listener, { logins }: RouteOptions): Listener => ({
  ...front,
  host: front.virtualIp ?? front.host,
  hasTls: front.hasTls || logins.get(front)?.tls !== undefined,
});

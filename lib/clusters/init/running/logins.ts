import type { Service } from '../../../model/cluster/service.ts';
import { definitionOf, pathOf } from '../../../model/deployment/plan.ts';
import type { Access, Login } from '../../../protocols/discovery.ts';
import { protocols } from '../../../protocols/index.ts';
import type { Line } from '../../../protocols/line.ts';
import type { Members, ProtocolSystem } from '../../../protocols/members.ts';
import { firstOf } from '../../../protocols/servers.ts';
import { lookUp } from '../../project/credentials.ts';
import { endpoints } from '../../project/directory.ts';
import type { Candidate, Candidates } from './candidates.ts';
import type { Listener, RunningProject } from './project.ts';

export interface LoginSearch extends RunningProject {
  readonly candidates: Candidates;
}

/** A server that delays its refusals must not hold up `init`. */
const SEARCH_WITHIN_MS = 30_000;

/** The logins that all of these servers accept, the likely ones first. */
export async function* acceptedLogins(
  servers: readonly Listener[],
  search: LoginSearch,
): AsyncGenerator<Login> {
  const { clock, signal } = search;
  let spentMs = 0;
  for (const login of loginsFor(servers, search.candidates)) {
    if (spentMs > SEARCH_WITHIN_MS) return;
    signal?.throwIfAborted();
    const beganAt = clock.now();
    const isAccepted = await acceptsLogin(servers, login, search);
    spentMs += clock.now() - beganAt;
    if (isAccepted) yield login;
  }
}

export const acceptsLogin = (...attempt: Parameters<typeof logInAt>): Promise<boolean> =>
  logInAt(...attempt).then(
    () => true,
    () => false,
  );

/**
 * Rejects with the error of the first server that does not accept a login.
 *
 * @param fronts the servers whose certificates must have the name that clients use; by default all
 */
export async function logInAt(
  servers: readonly Listener[],
  login: Login,
  project: RunningProject,
  fronts: readonly Listener[] = servers,
): Promise<void> {
  for (const server of servers)
    await systemAt(server, login, project, fronts).logIn?.(server, firstOf(project.machines));
}

const MOST = { user: 10, password: 25, vhost: 3, database: 3 };

/** The logins to try. For a web server, a login is only a virtual host. */
export function loginsFor(servers: readonly Listener[], candidates: Candidates): readonly Login[] {
  const valuesOf = (key: keyof Candidates) =>
    [...new Set(likelyFirst(candidates, key, servers).map(({ value }) => value))].slice(
      0,
      MOST[key],
    );
  return firstOf(servers).signature.logins({
    users: valuesOf('user'),
    passwords: valuesOf('password'),
    vhosts: valuesOf('vhost'),
    databases: valuesOf('database'),
  });
}

/**
 * Orders the candidates. Values from the servers' own services come first. If there are too many to try, values that
 * are named after the product follow.
 */
function likelyFirst(
  candidates: Candidates,
  key: keyof Candidates,
  servers: readonly Listener[],
): readonly Candidate[] {
  const all = candidates[key];
  const areTooMany = new Set(all.map(({ value }) => value)).size > MOST[key];
  return [
    ...all.filter(({ service }) => servers.some((one) => one.service === service)),
    ...(areTooMany ? namedAfterProduct(all, firstOf(servers)) : []),
    ...all,
  ];
}

/** The shortest name comes first, as `rabbitmq_user` before `rabbitmq_monitoring_user`. */
const namedAfterProduct = (
  all: readonly Candidate[],
  { protocol }: Listener,
): readonly Candidate[] =>
  all
    .filter((one) => isNamedAfter(protocol, one))
    .toSorted((one, other) => nameOf(one).length - nameOf(other).length);

const nameOf = ({ reference }: Candidate): string =>
  typeof reference === 'string' ? reference.toLowerCase() : '';

const isNamedAfter = ({ name, hints }: Listener['protocol'], one: Candidate): boolean =>
  [name, ...(hints.variablePrefixes ?? [])].some((prefix) => nameOf(one).startsWith(`$${prefix}`));

/** A login as lines with references. Undefined if no reference leads to its password from these servers. */
export function loginLines(
  login: Login,
  servers: readonly Listener[],
  { candidates, read }: LoginSearch,
): readonly Line[] | undefined {
  const services = [...new Set(servers.map(definitionOf))];
  // The variable of another service or product may have the same value only by chance.
  const isOwn = (one: Candidate): boolean =>
    read.services.length > 0
      ? services.includes(one.service ?? '')
      : isNamedAfter(firstOf(servers).protocol, one) ||
        !protocols.some(
          (other) => isNamedAfter(other, one) && other.signature.product.test(nameOf(one)),
        );
  const lines = (['user', 'password', 'vhost', 'database'] as const).flatMap((key) => {
    const wanted = login[key];
    if (wanted === undefined) return [];
    const found = likelyFirst(candidates, key, servers)
      .filter((one) => key === 'password' || isOwn(one))
      .find(
        ({ value, reference }) => value === wanted && lookUp(reference, services, read) === wanted,
      );
    return { key, value: found?.reference ?? (key === 'password' ? undefined : wanted) };
  });
  return lines.every(({ value }) => value !== undefined) ? lines : undefined;
}

/** The system of a run, for one server. */
export function systemAt(
  server: Listener,
  login: Login,
  project: RunningProject,
  fronts: readonly Listener[] = [server],
): ProtocolSystem {
  const { id, protocol } = server;
  const { members } = accessTo(server, login, project, fronts);
  return protocol.system(members, { ...login, nodes: [id], protocol: protocol.name });
}

export function accessTo(
  server: Listener,
  login: Login,
  { plan, machines }: RunningProject,
  fronts: readonly Listener[] = [server],
): Access {
  const anyCertificate = server.hasTls ? { insecure: true, ...server.identity } : undefined;
  const endpointOf = endpoints(plan, login.tls ?? anyCertificate, fronts);
  const inRun = firstOf(machines);
  const members: Members = {
    name: server.id,
    nodes: [server],
    monitors: [],
    entries: [],
    endpointOf,
    credential: String,
    follow: () => undefined,
    mask: plan.mask,
  };
  const service = (): Service | undefined =>
    machines
      .flatMap(({ services }) => services)
      .find(({ machine, name }) => `${machine}/${name}` === pathOf(server));
  return { server, login, members, inRun, service, endpoint: endpointOf(server, inRun) };
}

import { lookUp } from '../../../platforms/compose/project/secrets.ts';
import type { SqlConnection } from '../../../protocols/mysql/connection.ts';
import { sqlAccountOf } from '../../../protocols/mysql/system.ts';
import { CONNECT_WITHIN_MS, type Members, type Protocol } from '../../../protocols/protocol.ts';
import { orDestroy, redisAccountOf } from '../../../protocols/redis/system.ts';
import { endpoints, firstOf } from '../../directory.ts';
import { protocolOf } from '../../members.ts';
import type { OptionsOf, TlsOptions } from '../../options.ts';
import type { Line } from '../line.ts';
import type { Candidates } from './candidates.ts';
import type { Spoken } from './handshake.ts';
import { anyTls, type Listener, type RunningProject } from './project.ts';

/** The values of a login. For an absent one, the protocol's default applies. */
export interface Login {
  readonly user?: string;
  readonly password?: string;
  readonly vhost?: string;
  /** The page of a web server. */
  readonly path?: string;
  readonly tls?: TlsOptions;
}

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
    const isAccepted = await logInAt(servers, login, search).then(
      () => true,
      () => false,
    );
    spentMs += clock.now() - beganAt;
    if (isAccepted) yield login;
  }
}

/** Rejects with the error of the first server that does not accept a login. */
export async function logInAt(
  servers: readonly Listener[],
  login: Login,
  project: RunningProject,
): Promise<void> {
  for (const server of servers)
    await protocolAt(server, login, project).logIn?.(server, firstOf(project.machines));
}

/** The users that images create if a project sets only the password. `user` is that of Bitnami's RabbitMQ. */
const USUAL_USERS: Partial<Record<Spoken, readonly (string | undefined)[]>> = {
  mysql: ['root'],
  amqp: [undefined, 'user'],
  redis: [undefined],
};

const MOST = { user: 10, password: 25, vhost: 3 };

/** The logins to try. That of a web server is only a virtual host. */
export function loginsFor(servers: readonly Listener[], candidates: Candidates): readonly Login[] {
  const { spoken } = firstOf(servers);
  if (spoken === 'memcached') return [{}];
  const valuesOf = (key: keyof Candidates) =>
    [...new Set(nearestFirst(candidates[key], servers).map(({ value }) => value))].slice(
      0,
      MOST[key],
    );
  // The owner of a project usually reaches it through a published port.
  if (spoken === 'http')
    return [{}, ...[...new Set(['localhost', ...valuesOf('vhost')])].map((vhost) => ({ vhost }))];
  const users =
    spoken === 'sentinel'
      ? [undefined]
      : [...new Set([...(USUAL_USERS[spoken] ?? []), ...valuesOf('user')])];
  const passwords = [undefined, ...valuesOf('password')];
  const vhosts = [
    undefined,
    ...(spoken === 'amqp' ? valuesOf('vhost').filter((one) => one !== '/') : []),
  ];
  const plain = users.flatMap((user) =>
    passwords
      // Redis would take a lone user name for the password.
      .filter((password) => spoken !== 'redis' || user === undefined || password !== undefined)
      .flatMap((password) =>
        vhosts.map((vhost) => ({
          ...(user && { user }),
          ...(password && { password }),
          ...(vhost && { vhost }),
        })),
      ),
  );
  // MySQL begins without TLS, and demands it only at the login.
  return spoken === 'mysql'
    ? [...plain, ...plain.map((one) => ({ ...one, tls: { insecure: true } }))]
    : plain;
}

const nearestFirst = (
  all: Candidates['user'],
  servers: readonly Listener[],
): Candidates['user'] => [
  ...all.filter(({ service }) => servers.some((one) => one.service === service)),
  ...all,
];

/** A login as lines with references. Undefined if no reference leads to its password from these servers. */
export function loginLines(
  login: Login,
  servers: readonly Listener[],
  { candidates, read }: LoginSearch,
): readonly Line[] | undefined {
  const services = [...new Set(servers.map(({ service }) => service))];
  const lines = (['user', 'password', 'vhost'] as const).flatMap((key) => {
    const wanted = login[key];
    if (wanted === undefined) return [];
    const found = nearestFirst(candidates[key], servers)
      .filter(({ service = '' }) => key === 'password' || services.includes(service))
      .find(
        ({ value, reference }) => value === wanted && lookUp(reference, services, read) === wanted,
      );
    return { key, value: found?.reference ?? (key === 'password' ? undefined : wanted) };
  });
  return lines.every(({ value }) => value !== undefined) ? lines : undefined;
}

/** The protocol of a run, for one server. */
export const protocolAt = (server: Listener, login: Login, project: RunningProject): Protocol =>
  protocolOf(membersAt(server, login, project), {
    ...login,
    nodes: [server.id],
    protocol: server.spoken === 'sentinel' ? 'redis' : server.spoken,
  });

const membersAt = (
  server: Listener,
  { tls = anyTls(server) }: Login,
  { plan }: RunningProject,
): Members => ({
  name: server.id,
  nodes: [server],
  sentinels: [],
  entries: [],
  endpointOf: endpoints(plan, tls, [server]),
  credential: String,
  follow: () => undefined,
  mask: plan.mask,
});

/** A server with a login that it accepts. */
export interface Access {
  readonly server: Listener;
  readonly login: Login;
}

/** Runs one statement on a new connection. */
export function askSql(
  { server, login }: Access,
  statement: string,
  project: RunningProject,
): ReturnType<SqlConnection['query']> {
  const options: OptionsOf<'mysql'> = { ...login, protocol: 'mysql', nodes: [] };
  const { use } = sqlAccountOf(membersAt(server, login, project), options);
  return use(server, firstOf(project.machines), (sql) => sql.query(statement));
}

/** Runs one command on a new connection. */
export async function askRedis(
  { server, login }: Access,
  command: readonly [string, string],
  project: RunningProject,
): Promise<unknown> {
  const options: OptionsOf<'redis'> = { ...login, protocol: 'redis', nodes: [] };
  const { connect } = redisAccountOf(membersAt(server, login, project), options);
  const connection = await connect(server, firstOf(project.machines), CONNECT_WITHIN_MS);
  return orDestroy(connection, CONNECT_WITHIN_MS, () => connection.call(...command)).finally(
    connection.destroy,
  );
}

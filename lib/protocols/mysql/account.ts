import { connect as connectSocket } from 'node:net';
import { codeOf } from '../../core/errors/errors.ts';
import { type Connector, connectorOf } from '../connector.ts';
import type { Members } from '../members.ts';
import { currentLogin } from '../members.ts';
import { connectSql, type SqlConnection } from './connection.ts';
import { classify } from './errors.ts';
import type { MysqlOptions } from './options.ts';
import type { SqlStatus } from './status.ts';

const OUR_DATABASE = 'blackstart';

/** A user's login, and the connections that are made with it. */
export interface Account extends Connector<SqlConnection> {
  readonly user: string;
  /** Quoted for a statement. */
  readonly database: string;
  /** Whether the database is created for the run. */
  readonly isOurs: boolean;
}

export function sqlAccountOf(members: Members, options: Partial<MysqlOptions>): Account {
  const { credential, endpointOf } = members;
  const login = currentLogin(members, options, (now, { user = 'root', password }) => ({
    user: now.credential(user),
    password: password === undefined ? '' : now.credential(password),
  }));
  const connector: Connector<SqlConnection> = connectorOf(members, {
    classify,
    ping: (sql) => sql.query('SELECT 1'),
    // For an unknown user, MySQL 8.4 may name an authentication plugin that is not loaded.
    isRefusal: (error) =>
      /^ER_(ACCESS_DENIED|HOST_NOT_PRIVILEGED|SECURE_TRANSPORT|PLUGIN_IS_NOT_LOADED)/.test(
        codeOf(error),
      ),
    connect: (server, inRun, withinMs) => {
      const { tls, ...endpoint } = endpointOf(server, inRun);
      const { ca, cert, key, rejectUnauthorized = true, checkServerIdentity } = tls ?? {};
      return connectSql(endpoint, withinMs, {
        ...login(),
        port: endpoint.port,
        // The driver sends `host` as the server's name, and connects only through `stream`.
        host: options.tls?.serverName ?? server.host,
        stream: () => connectSocket({ host: endpoint.address, port: endpoint.port, noDelay: true }),
        ...(tls && { ssl: { ...({ ca, cert, key } as object), rejectUnauthorized } }),
        ...(tls &&
          rejectUnauthorized && { checkName: (peer) => checkServerIdentity?.(server.host, peer) }),
      });
    },
  });
  return {
    ...connector,
    user: login().user,
    isOurs: options.database === undefined,
    database: `\`${credential(options.database ?? OUR_DATABASE).replaceAll('`', '``')}\``,
  };
}

/** The remedy if the user may not see this status in full. */
export function grantForStatus(
  status: SqlStatus,
  { user }: Pick<Account, 'user'>,
): string | undefined {
  if (status.kind === 'group' && status.reached === undefined)
    return `run GRANT SELECT ON performance_schema.* TO ${user}`;
  return status.kind === 'replication' && status.link === 'forbidden'
    ? `run GRANT REPLICA MONITOR ON *.* TO ${user} (in MySQL: REPLICATION CLIENT)`
    : undefined;
}

export const grantForTables = ({ user, database }: Pick<Account, 'user' | 'database'>): string =>
  `run GRANT CREATE, INSERT, SELECT, UPDATE ON ${database}.* TO ${user}, or set \`database\``;

import { type Access, loginsOf, PADDING } from '../discovery.ts';
import {
  credentialLines,
  NO_PASSWORD,
  portInFiles,
  type ServiceFiles,
  variableOf,
} from '../hints.ts';
import type { Line } from '../line.ts';
import type { WireProtocol } from '../protocol.ts';
import { firstOf } from '../servers.ts';
import { sqlAccountOf } from './account.ts';
import { SQL_PORT } from './connection.ts';
import { type MysqlOptions, mysqlOptions } from './options.ts';
import { mysqlSystem } from './system.ts';

export const mysql = {
  name: 'mysql',
  options: mysqlOptions,
  usualPorts: { plain: SQL_PORT, tls: SQL_PORT },
  storesData: true,
  // Galera's gcache.size is 128 MB.
  missedMiB: 160,
  systemName: 'db',
  workload: 'set',
  system: mysqlSystem,
  servers: 'replicating',
  signature: {
    product: /mariadb|mysql|percona(?!.*(mongo|postgres))|galera|pxc/,
    ports: [SQL_PORT],
    // MySQL's first packet has the protocol version 10, or an error, followed by text. A reply of MongoDB can begin the
    // same way, but its byte 7 is the highest byte of a counter, and so zero.
    answers: (bytes) => ['\0\0\x0a', '\0\0\xff'].includes(bytes.slice(2, 5)) && bytes[7] !== '\0',
    logins: ({ users, passwords }) => {
      const plain = loginsOf(['root', ...users], passwords);
      // Also try each login with TLS, because MySQL starts without TLS, and demands it only at the login.
      return [...plain, ...plain.map((one) => ({ ...one, tls: { insecure: true } }))];
    },
  },
  hints: {
    commands: { client: /\b(mysqlsh|(?<!=)(mysql|mariadb) +-)/, server: /mysqld|mariadbd/ },
    // Those of ProxySQL, MaxScale and MySQL Router.
    proxyPorts: [6033, 4006, 6446],
    variablePrefixes: ['mariadb', 'galera', 'database', 'db'],
    guess: ({ nodes, through }) => {
      const { port, lines } = portInFiles(nodes, SQL_PORT);
      return { lines: [...lines, ...through(port), ...mysqlLogin(nodes)] };
    },
  },
  discovery: {
    hello: '',
    startsTls: true,
    // Galera's own ports. A stray connection there takes the place of a state transfer, or crashes older versions.
    fragilePorts: [4444, 4567, 4568],
    primary: 'only-writer',
    // A proxy that sends each SELECT to a replica sends this one where writes go.
    sendLarge: (access) => askSql(access, `DO '${PADDING}'`),
    places: databaseChoices,
  },
} satisfies WireProtocol<MysqlOptions>;

/** The variables are those of the official images, and of Bitnami's. */
function mysqlLogin(nodes: readonly ServiceFiles[]): readonly Line[] {
  const named = (suffix: string) => variableOf(nodes, new RegExp(`^(MARIADB|MYSQL)_${suffix}$`));
  const isRootLocal = nodes.some(
    ({ environment }) =>
      (environment['MARIADB_ROOT_HOST'] ?? environment['MYSQL_ROOT_HOST']) === 'localhost',
  );
  const root = isRootLocal ? undefined : named('ROOT_PASSWORD');
  if (root !== undefined) return credentialLines({ user: 'root', password: root });
  if (!isRootLocal && variableOf(nodes, /ALLOW_EMPTY/) !== undefined)
    return credentialLines({ user: 'root' });
  const password = named('PASSWORD');
  return password === undefined
    ? [NO_PASSWORD]
    : credentialLines({ user: named('USER'), password, database: named('DATABASE') });
}

/** Runs one statement on a new connection. */
const askSql = (
  { server, login, members, inRun }: Access,
  statement: string,
): Promise<readonly unknown[][]> =>
  sqlAccountOf(members, login).use(server, inRun, (sql) => sql.query(statement));

const OWN_DATABASES = ['information_schema', 'performance_schema', 'mysql', 'sys'];

/**
 * The places for the workload's table, the best first. A new database comes last if the servers filter what they
 * replicate.
 */
async function databaseChoices(all: readonly Access[]): Promise<readonly (readonly Line[])[]> {
  const cells = async (access: Access, statement: string) =>
    (await askSql(access, statement).catch(() => [])).flat().map(String);
  const existing = (await cells(firstOf(all), 'SHOW DATABASES')).filter(
    (name) => !OWN_DATABASES.includes(name),
  );
  const statuses = await Promise.all(
    all.flatMap((one) =>
      ['MASTER', 'BINARY LOG', 'SLAVE', 'REPLICA'].map((kind) => cells(one, `SHOW ${kind} STATUS`)),
    ),
  );
  const mentioned = statuses.flat().flatMap((cell) => cell.split(/[,.]/));
  const choice = (value: string) => [{ key: 'database', value }];
  return [
    ...existing.filter((name) => mentioned.includes(name)).map(choice),
    [],
    ...existing.filter((name) => !mentioned.includes(name)).map(choice),
  ];
}

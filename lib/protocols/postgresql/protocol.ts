import { type Access, loginsOf, PADDING } from '../discovery.ts';
import { credentialLines, portInFiles, type ServiceFiles, variableOf } from '../hints.ts';
import type { Line } from '../line.ts';
import type { WireProtocol } from '../protocol.ts';
import { firstOf } from '../servers.ts';
import { postgresqlConnector } from './connection.ts';
import { POSTGRES, type PostgresqlOptions, postgresqlOptions } from './options.ts';
import { postgresqlSystem } from './system.ts';

const PORT = 5432;

export const postgresql = {
  name: 'postgresql',
  options: postgresqlOptions,
  usualPorts: { plain: PORT, tls: PORT },
  storesData: true,
  // By default, Patroni's leader key lasts 30 s, and a replica looks at it every 10 s.
  failoverSeconds: 50,
  // WAL is removed in files of 16 MB.
  missedMiB: 64,
  systemName: 'pg',
  workload: 'set',
  system: postgresqlSystem,
  servers: 'replicating',
  signature: {
    product: /postgres|patroni|spilo|repmgr|postgis|timescale|pgvector/,
    ports: [PORT],
    answers: (bytes) => bytes === 'S' || bytes === 'N',
    // A server demands TLS only at the login, and a pooler may serve only one database.
    logins: ({ users, passwords, databases }) =>
      [undefined, ...databases.filter((one) => one !== POSTGRES)].flatMap((database) => {
        const plain = loginsOf([POSTGRES, ...users], passwords).map((one) => ({
          ...one,
          ...(database && { database }),
        }));
        return [...plain, ...plain.map((one) => ({ ...one, tls: { insecure: true } }))];
      }),
  },
  hints: {
    commands: {
      client: /\b(psql|pgbench|pg_dump)\b/,
      server: /pg_basebackup|pg_ctl|exec postgres/,
    },
    // Those of PgBouncer and Pgpool.
    proxyPorts: [6432, 9999],
    variablePrefixes: ['postgres', 'patroni', 'pg', 'database', 'db'],
    guess: ({ nodes, through }) => {
      const { port, lines } = portInFiles(nodes, PORT, { flag: /(?:--|-c ?)port=(\d+)/ });
      return { lines: [...lines, ...through(port), ...loginIn(nodes)] };
    },
  },
  discovery: {
    // An SSLRequest.
    hello: '\0\0\0\x08\x04\xd2\x16\x2f',
    startsTls: true,
    primary: 'only-writer',
    sendLarge: ({ server, login, members, inRun }) =>
      postgresqlConnector(members, login).use(server, inRun, (sql) =>
        sql.query('SELECT length(?)', [PADDING]),
      ),
    portBehindSocket: ({ server, login, members, inRun }) =>
      postgresqlConnector(members, login).use(server, inRun, async (sql) => {
        const [row] = await sql.query(
          "SELECT current_setting('port') WHERE inet_server_port() IS NULL",
        );
        return row && Number(row[0]);
      }),
    places: databaseChoices,
  },
} satisfies WireProtocol<PostgresqlOptions>;

/** The variables are those of Patroni, of Spilo, and of the official and Bitnami's images. */
function loginIn(nodes: readonly ServiceFiles[]): readonly Line[] {
  const named = (suffix: string) => variableOf(nodes, new RegExp(`^POSTGRES(QL)?_${suffix}$`));
  const password =
    variableOf(nodes, /^(PATRONI_SUPERUSER_PASSWORD|PGPASSWORD_SUPERUSER)$/) ??
    named('POSTGRES_PASSWORD');
  const account = password
    ? { user: variableOf(nodes, /^(PATRONI_SUPERUSER_USERNAME|PGUSER_SUPERUSER)$/), password }
    : { user: named('USER(NAME)?'), password: named('PASSWORD') };
  return credentialLines({ ...account, database: named('(DB|DATABASE)') });
}

const DATABASES = `SELECT datname FROM pg_database WHERE NOT datistemplate
  ORDER BY datname = current_database() DESC, pg_has_role(datdba, 'USAGE') DESC, datname LIMIT 20`;

/**
 * The databases to try. The login's own is first. If the user may not create a table there, one that allows it follows.
 */
async function databaseChoices(all: readonly Access[]): Promise<readonly (readonly Line[])[]> {
  const { server, login, members, inRun } = firstOf(all);
  const { database: own = POSTGRES } = login;
  const cells = (database: string, statement: string): Promise<readonly string[]> =>
    postgresqlConnector(members, { ...login, database })
      .use(server, inRun, async (sql) => (await sql.query(statement)).flat().map(String))
      .catch(() => []);
  for (const value of await cells(own, DATABASES)) {
    const [may] = await cells(value, "SELECT has_schema_privilege(current_schema(), 'CREATE')");
    if (may === 'true') return value === own ? [[]] : [[], [{ key: 'database', value }]];
  }
  return [[]];
}

import type { PeerCertificate, TLSSocket } from 'node:tls';
import type { Connection, ConnectionOptions, QueryOptions, RowDataPacket } from 'mysql2';
import type { Host } from '../../model/cluster/machine.ts';
import type { Sql } from '../sql/access.ts';

/** MariaDB's client port. */
export const SQL_PORT = 3306;

/** The account that the images create. */
export const account = { user: 'blackstart', password: 'blackstart', database: 'blackstart' };

/** The administrator in the images of replication and of MySQL. Unlike `account`, it may write to a read-only server. */
export const admin = { user: 'admin', password: 'admin', database: account.database };

export interface Login extends ConnectionOptions {
  /** Checks the name in the server's certificate. The driver's own check rejects every IP address. */
  readonly checkName?: (certificate: PeerCertificate) => Error | undefined;
}

/** A connection that can also return rows with the names of their columns. */
export interface SqlConnection extends Sql {
  records(text: string): Promise<readonly Readonly<Record<string, unknown>>[]>;
}

/** Connects and logs in, or rejects within the time given. `login` replaces our images' account and port. */
export async function connectSql(
  host: Host,
  withinMs: number,
  { checkName, ...login }: Login = account,
): Promise<SqlConnection> {
  const { default: mysql } = await import('mysql2');
  const connection = mysql.createConnection({
    host: host.address,
    port: SQL_PORT,
    ...login,
    connectTimeout: withinMs,
    // Without TLS, MySQL's default login encrypts the password with a key that the server sends. Only the run's own
    // servers can answer here.
    allowPublicKeyRetrieval: true,
    // No statement is prepared here, and by default the driver allocates room for 16,000 per
    // connection.
    maxPreparedStatements: 1,
    // The search for placeholders in a bulk INSERT would block the event loop for 10 ms.
    queryFormat: (sql, values) => (values?.length > 0 ? mysql.format(sql, values) : sql),
  });
  let lost = false;
  const noteLoss = (error: unknown): never => {
    lost ||= isFatal(error);
    throw error;
  };
  return new Promise((resolve, reject) => {
    const late = setTimeout(() => {
      connection.destroy();
      reject(new Error(`${host.name}: no login within ${withinMs} ms`));
    }, withinMs);
    connection.on('error', (error) => {
      lost = true;
      clearTimeout(late);
      reject(error);
    });
    connection.once('connect', () => {
      clearTimeout(late);
      const { stream } = connection as Connection & { readonly stream: TLSSocket };
      const mismatch = checkName?.(stream.getPeerCertificate());
      if (mismatch !== undefined) {
        connection.destroy();
        return reject(mismatch);
      }
      resolve({
        query: (sql, values = []) =>
          query<RowDataPacket[]>(connection, { sql, values: [...values], rowsAsArray: true }).catch(
            noteLoss,
          ),
        records: (sql) => query<RowDataPacket>(connection, { sql }).catch(noteLoss),
        get lost() {
          return lost;
        },
        destroy: () => connection.destroy(),
      });
    });
  });
}

/** Whether the connection broke. The driver reports this only to the query in progress. */
const isFatal = (error: unknown): boolean =>
  error instanceof Error && 'fatal' in error && error.fatal === true;

function query<Row>(connection: Connection, options: QueryOptions): Promise<readonly Row[]> {
  return new Promise((resolve, reject) => {
    connection.query(options, (error, rows) =>
      error === null ? resolve(rows as Row[]) : reject(error),
    );
  });
}

import { codeOf } from '../../core/errors/errors.ts';
import { allNames, type KeyNames, keySettingsIn } from '../key-settings.ts';
import type { Members, ProtocolSystem } from '../members.ts';
import { staysUnknown } from '../redundancy.ts';
import { firstOf, serverOn } from '../servers.ts';
import type { Dialect } from '../sql/access.ts';
import { sqlBank } from '../sql/bank.ts';
import { sqlListAppend } from '../sql/list-append.ts';
import { sqlSet } from '../sql/set.ts';
import { postgresqlAccess } from './access.ts';
import { postgresqlBulk } from './bulk.ts';
import { postgresqlConnector } from './connection.ts';
import { CONFLICTS } from './errors.ts';
import type { PostgresqlOptions } from './options.ts';
import { POSTGRESQL_STATES, postgresqlWatch, redundancyOf } from './status.ts';

/** A pooler may serve only the application's database, and may give each transaction another session. */
const dialect: Dialect = {
  tablePrefix: 'blackstart_',
  forUpdate: 'ORDER BY id FOR UPDATE',
  orAppend: "ON CONFLICT (k) DO UPDATE SET v = blackstart_lists.v || ',' || excluded.v",
  isolation: (level) => ({ greet: [], begin: `BEGIN ISOLATION LEVEL ${level}` }),
  isConflict: (error) => CONFLICTS.includes(codeOf(error)),
  conflictEndsTransaction: false,
};

const TRANSACTION = ['BEGIN', 'COMMIT'];

const USER_WITHOUT_STATS =
  "SELECT quote_ident(current_user) WHERE NOT pg_has_role('pg_read_all_stats', 'USAGE')";

const KEY_NAMES: KeyNames = {
  loss: [
    'fsync',
    'synchronous_commit',
    'wal_writer_delay',
    'synchronous_standby_names',
    'data_directory',
  ],
  recovery: ['synchronous_standby_names', 'primary_slot_name', 'wal_keep_size', 'max_connections'],
};

const KEY_SETTINGS = `SELECT name, current_setting(name) FROM pg_settings WHERE name IN ('${allNames(KEY_NAMES).join("', '")}')`;

/** PostgreSQL with streaming replication. It asks only the servers, and so works with any failover manager. */
export function postgresqlSystem(members: Members, options: PostgresqlOptions): ProtocolSystem {
  const { name, nodes } = members;
  const connector = postgresqlConnector(members, options);
  let missingRights: readonly string[] = [];
  return {
    logIn: connector.logIn,
    inspect: async (machines) => {
      if (nodes.length === 1) return;
      const users = await connector.use(firstOf(nodes), firstOf(machines), (sql) =>
        sql.query(USER_WITHOUT_STATS),
      );
      missingRights = users.map(
        ([user]) =>
          `the redundancy of ${name} is unknown, because ${user} may not see the replication status; run GRANT pg_read_all_stats TO ${user}`,
      );
    },
    keySettings: async (machine) => {
      const rows = await connector.use(serverOn(nodes, machine), machine, (sql) =>
        sql.query(KEY_SETTINGS),
      );
      return keySettingsIn(Object.fromEntries(rows), KEY_NAMES);
    },
    product: (machine) =>
      connector.use(
        serverOn(nodes, machine),
        machine,
        async (sql) => `PostgreSQL ${await sql.query('SHOW server_version')}`,
      ),
    notes: () => missingRights,
    watch: postgresqlWatch(connector),
    states: POSTGRESQL_STATES,
    redundancy: staysUnknown((observations) => ({
      ...redundancyOf(observations),
      ...(missingRights.length > 0 && { known: false }),
    })),
    bulk: postgresqlBulk(members, options),
    dataModels: {
      set: sqlSet(postgresqlAccess(members, connector), dialect),
      bank: sqlBank(postgresqlAccess(members, connector, TRANSACTION), dialect),
      'list-append': sqlListAppend(postgresqlAccess(members, connector, TRANSACTION), dialect),
    },
  };
}

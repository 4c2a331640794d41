import { codeOf, messageOf, UsageError } from '../../core/errors/errors.ts';
import type { BulkData } from '../../model/cluster/bulk-data.ts';
import type { Host } from '../../model/cluster/machine.ts';
import type { KeySettings } from '../../model/scenario/system.ts';
import { keySettingsIn } from '../key-settings.ts';
import type { Members, ProtocolSystem } from '../members.ts';
import { workloadRefused } from '../operations.ts';
import { firstOf, type Server, serverOn } from '../servers.ts';
import type { SqlAccess } from '../sql/access.ts';
import { type Account, grantForStatus, grantForTables, sqlAccountOf } from './account.ts';
import { type MysqlBulkAccess, mysqlBulk } from './bulk.ts';
import { readCaughtUp } from './caught-up.ts';
import { sqlClient } from './client.ts';
import type { SqlConnection } from './connection.ts';
import { sqlDataModels } from './data-models.ts';
import type { MysqlOptions } from './options.ts';
import { fetchWsrep, isGalera, isWriter, type SqlStatus } from './status.ts';
import { MYSQL_STATES, type SqlView, sqlView } from './view.ts';

/** MySQL and MariaDB, with Galera, with Group Replication, or with replication from a primary. */
export function mysqlSystem(
  members: Members,
  options: Omit<MysqlOptions, 'protocol' | 'nodes'>,
): ProtocolSystem & { readonly bulk: BulkData } {
  const { name, nodes } = members;
  const account = sqlAccountOf(members, options);
  const view = sqlView(members);
  const access = sqlAccess(members, account, view);
  let grant: string | undefined;
  return {
    logIn: account.logIn,
    keySettings: async (machine) =>
      account.use(serverOn(nodes, machine), machine, mysqlKeySettings),
    product: (machine) =>
      account.use(serverOn(nodes, machine), machine, async (sql) => {
        const version = String(await sql.query('SELECT VERSION()'));
        return `${/mariadb/i.test(version) ? 'MariaDB' : 'MySQL'} ${version}`;
      }),
    notes: () =>
      grant === undefined
        ? []
        : [
            `the roles and the redundancy of ${name} are unknown, because ${account.user} may not see the replication status; ${grant}`,
          ],
    watch: account.watch(async (sql, node) => {
      const status = await view.fetch(sql, node.machine);
      if (node === firstOf(nodes)) grant = grantForStatus(status, account);
      return view.observe(node.machine, status);
    }),
    states: MYSQL_STATES,
    redundancy: view.redundancy,
    bulk: mysqlBulk({
      ...account,
      ...access,
      remedyFor: (error) =>
        /ACCESS_DENIED|^ER_BAD_DB_ERROR/.test(codeOf(error))
          ? `To allow it, ${grantForTables(account)}.`
          : undefined,
    }),
    dataModels: sqlDataModels({
      ...access,
      onCaughtUp: (machine, work) =>
        access.onCaughtUp(machine, (sql) =>
          sql.query(`USE ${account.database}`).then(() => work(sql)),
        ),
    }),
  };
}

/** The access for the SQL data models. Its reads do not run USE, because a node may have lost the database. */
function sqlAccess(
  members: Members,
  account: Account,
  view: SqlView,
): SqlAccess & Pick<MysqlBulkAccess, 'writers'> {
  const { name, nodes, entries } = members;
  const useDatabase = `USE ${account.database}`;
  const inDatabase: Account['use'] = (server, inRun, work) =>
    account.use(server, inRun, (sql) => sql.query(useDatabase).then(() => work(sql)));
  /**
   * If two servers replicate from each other: the servers whose writes reach the other one. Neither needs the role
   * primary.
   */
  let followed: readonly Server[] = [];
  const takesWrites = async (sql: SqlConnection, node: Server): Promise<boolean> => {
    const status = await view.fetch(sql, node.machine);
    return followed.includes(node) && status.kind === 'replication'
      ? !status.readOnly
      : isWriter(status);
  };
  const statusOf = (node: Server, inRun: Host) =>
    account.use(node, inRun, (sql) => view.fetch(sql, node.machine));
  const writerIn = async (inRun: Host): Promise<Server | undefined> => {
    for (const node of nodes) {
      if (await account.use(node, inRun, (sql) => takesWrites(sql, node)).catch(() => false))
        return node;
    }
    return undefined;
  };
  return {
    open: (machines, options, { carry, greet = [] }) =>
      account.open(
        machines,
        options,
        sqlClient(members, { carry, greet: [useDatabase, ...greet] }, takesWrites),
      ),
    writers: (machines) =>
      account.writers(async (sql, server) => {
        if (entries.length > 0 || (await takesWrites(sql, server))) return;
        if (followed.length === 0)
          followed = await followedOfPair(nodes, (node) => statusOf(node, firstOf(machines)));
        if (!(await takesWrites(sql, server))) throw new Error(`${server.id} is not a primary`);
      })(machines),
    onWriter: async (machines, work) => {
      const inRun = firstOf(machines);
      followed = await followedOfPair(nodes, (node) => statusOf(node, inRun));
      const writer = entries[0] ?? (await writerIn(inRun)) ?? serverOn(nodes, inRun);
      try {
        if (account.isOurs)
          await account.use(writer, inRun, (sql) =>
            sql.query(`CREATE DATABASE IF NOT EXISTS ${account.database}`),
          );
        return await inDatabase(writer, inRun, work);
      } catch (cause) {
        if (codeOf(cause) === 'ER_OPTION_PREVENTS_STATEMENT' && entries.length > 0)
          throw workloadRefused(
            members,
            cause,
            'Set `through` to a port that leads only to primaries.',
          );
        if (!/ACCESS_DENIED|^ER_BAD_DB_ERROR|^ER_TABLE_EXISTS/.test(codeOf(cause))) throw cause;
        throw new UsageError(`${name}: the workload cannot create its table: ${messageOf(cause)}`, {
          hint: `To allow it, ${grantForTables(account)}.`,
          cause,
        });
      }
    },
    onNode: (machine, work) => inDatabase(serverOn(nodes, machine), machine, work),
    onCaughtUp: (machine, work) =>
      readCaughtUp(machine, work, {
        nodes,
        account,
        view,
        writerFor: async (node) => followed.find((one) => one !== node) ?? writerIn(machine),
      }),
  };
}

async function followedOfPair(
  nodes: readonly Server[],
  statusOf: (node: Server) => Promise<SqlStatus>,
): Promise<readonly Server[]> {
  if (nodes.length !== 2) return [];
  const both = await Promise.all(nodes.map((one) => statusOf(one).catch(() => undefined)));
  const links = both.flatMap((one) =>
    one?.kind === 'replication' && one.hasSource ? one.link : [],
  );
  return links.length === 2 ? nodes.filter((_, index) => links[1 - index] === 'up') : [];
}

const FLUSHING = [
  'innodb_flush_log_at_trx_commit',
  'innodb_flush_log_at_timeout',
  'sync_binlog',
  'datadir',
];

const OF_GALERA = {
  loss: [...FLUSHING, 'pc.ignore_sb'],
  recovery: ['evs.suspect_timeout', 'pc.weight', 'pc.recovery', 'gcache.size', 'wsrep_sst_method'],
};

/** The key settings without Galera. A server reports only those of its product and its plugins. */
const OF_OTHERS = {
  loss: [...FLUSHING, 'rpl_semi_sync_master_enabled', 'rpl_semi_sync_source_enabled', 'read_only'],
  recovery: [
    'group_replication_member_expel_timeout',
    'read_only',
    'rpl_semi_sync_master_enabled',
    'rpl_semi_sync_master_timeout',
    'rpl_semi_sync_source_enabled',
    'rpl_semi_sync_source_timeout',
    'slave_net_timeout',
  ],
};

export async function mysqlKeySettings(sql: SqlConnection): Promise<KeySettings> {
  const all: Record<string, unknown> = Object.fromEntries(await sql.query('SHOW GLOBAL VARIABLES'));
  // Percona XtraDB Cluster has `wsrep_on` only for a session, so the loaded provider decides.
  if (!isGalera(await fetchWsrep(sql))) return keySettingsIn(all, OF_OTHERS);
  const options = String(all['wsrep_provider_options'])
    .split('; ')
    .map((one) => one.split(' = '));
  return keySettingsIn({ ...all, ...Object.fromEntries(options) }, OF_GALERA);
}

import type { KeySettings } from '../../core/model/system.ts';
import { keySettingsIn } from '../key-settings.ts';
import type { SqlConnection } from './connection.ts';
import { fetchWsrep, isGalera } from './status.ts';

const FLUSHING = ['innodb_flush_log_at_trx_commit', 'sync_binlog', 'datadir'];

const OF_GALERA = {
  loss: [...FLUSHING, 'pc.ignore_sb'],
  recovery: ['evs.suspect_timeout', 'pc.weight', 'pc.recovery', 'gcache.size', 'wsrep_sst_method'],
};

/** A server has only those of its product and its plugins. */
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

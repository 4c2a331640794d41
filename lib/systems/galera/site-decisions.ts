import type { SiteDecisions } from '../../core/file-kind.ts';
import { lastOf } from '../../core/found-setting.ts';

/** Who gets in at a server depends on its users and clients, and whether it starts on its data and its peers, which are not in these files. */
export const galeraDecisions: SiteDecisions = (settings) => {
  const logsIn = lastOf(settings, 'wsrep_sst_method')?.value === 'mariabackup';
  const isTold = Boolean(lastOf(settings, 'wsrep_sst_auth')?.value);
  const said = (name: string): string => lastOf(settings, name)?.value ?? '';
  const has = (name: string): boolean => !/^(0|no|false|off)?$/i.test(said(name));
  const countOf = (name: string): number => said(name).split(',').length;
  return {
    'mariabackup without a login': logsIn && !isTold,
    'a node can join through one other alone (wsrep_cluster_address)': /^gcomm:\/\/[^,]+$/.test(
      said('wsrep_cluster_address'),
    ),
    'no donor but those named (wsrep_sst_donor without a comma at its end)': /[^,]$/.test(
      said('wsrep_sst_donor'),
    ),
    'fewer nodes in wsrep_allowlist than a node has peers':
      has('wsrep_allowlist') && countOf('wsrep_allowlist') < countOf('wsrep_cluster_address') - 1,
    'nodes speak TLS with each other, which all must begin at once': has(
      said('socket.ssl') === '' ? 'socket.ssl_cert' : 'socket.ssl',
    )
      ? 'yes'
      : 'no',
    'files that its data must have been made with (innodb_data_file_path)':
      said('innodb_data_file_path').toLowerCase() || 'ibdata1:12m:autoextend',
    'names that its tables must have been made with (lower_case_table_names)':
      said('lower_case_table_names') || '0',
    'proxies may send their header (proxy_protocol_networks)': has('proxy_protocol_networks')
      ? 'yes'
      : 'no',
    'clients must use TLS (require_secure_transport)': has('require_secure_transport'),
  };
};

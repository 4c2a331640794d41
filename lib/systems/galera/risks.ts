import type { Risks } from '../../core/file-kind.ts';
import { lastOf } from '../../core/found-setting.ts';

/** A run has its own login for state transfers, and starts from new data. */
export const galeraRisks: Risks = (settings) => {
  const said = (name: string): string => lastOf(settings, name)?.value ?? '';
  return {
    'mariabackup without a login':
      said('wsrep_sst_method') === 'mariabackup' && said('wsrep_sst_auth') === '',
    'existing tables were made with another lower_case_table_names':
      said('lower_case_table_names') || '0',
  };
};

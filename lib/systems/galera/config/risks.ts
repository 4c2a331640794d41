import type { Risks } from '../../../core/product/file-kind.ts';
import { lastOf } from '../../../core/product/parsed-setting.ts';

/** Risks that a run cannot show, because it has its own SST login and starts with new data. */
export const galeraRisks: Risks = (settings) => {
  const reported = (name: string): string => lastOf(settings, name)?.value ?? '';
  return {
    'mariabackup without a login':
      reported('wsrep_sst_method') === 'mariabackup' && reported('wsrep_sst_auth') === '',
    'existing tables were created with a different lower_case_table_names':
      reported('lower_case_table_names') || '0',
  };
};

import type { Caveat } from '../../../../core/product/caveat.ts';
import {
  type ConfigTexts,
  lastOf,
  type ParsedSetting,
} from '../../../../core/product/parsed-setting.ts';
import { readGaleraServer } from '../server-settings.ts';

type Settings = readonly ParsedSetting[];

/**
 * Warns about changed settings that do not fit the cluster that is running now. This needs complete
 * files, because a fragment does not show the other settings.
 */
export function conflictsWithRunning(
  settings: Settings,
  before: ConfigTexts = new Map(),
): readonly Caveat[] {
  const today = readGaleraServer(before).settings;
  if (lastOf(today, 'wsrep_provider') === undefined) return [];
  const changed = (name: string, byDefault: string, words: string): readonly Caveat[] => {
    const setting = lastOf(settings, name);
    const isSame = setting?.value === (lastOf(today, name)?.value ?? byDefault);
    return setting === undefined || isSame ? [] : [{ setting, words, stops: true }];
  };
  const lacksTls =
    lastOf(settings, 'require_secure_transport')?.value === '1' && !lastOf(settings, 'ssl_cert');
  const founds = /^gcomm:\/\/$/.test(lastOf(settings, 'wsrep_cluster_address')?.value ?? '');
  return [
    ...(founds ? changed('wsrep_cluster_address', '', NO_PEERS) : []),
    ...changed('innodb_page_size', '16384', OTHER_PAGES),
    ...(lacksTls ? changed('require_secure_transport', '0', NO_CERTIFICATE) : []),
  ];
}

const NO_PEERS =
  'galera joins no cluster if wsrep_cluster_address lists no node: each node bootstraps its own cluster, or refuses to start';

const OTHER_PAGES =
  'galera does not start if innodb_page_size differs from the page size of its existing data';

/** From 11.4 on, MariaDB generates a certificate itself. */
const NO_CERTIFICATE =
  'galera accepts no client over the network: require_secure_transport requires TLS, but ssl_cert is not set';

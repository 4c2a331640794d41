import type { Risks } from '../../../core/product/file-kind.ts';
import { lastOf } from '../../../core/product/parsed-setting.ts';

/** Cache backends in process memory or in a local file. */
const UNSHARED = /\.(memory|memory_pickle|dict|dbm)$/;

/**
 * An unshared cache keeps tokens that other nodes have revoked. No run tests this, because no run
 * revokes a token.
 */
export const keystoneRisks: Risks = (settings) => {
  const backend =
    settings.findLast(({ section, name }) => section === 'cache' && name === 'backend')?.value ??
    '';
  const servers = lastOf(settings, 'memcache_servers')?.value ?? 'localhost';
  return {
    'a cache that other nodes do not share': UNSHARED.test(backend),
    'its only cache is on its own node':
      /memcache|pylibmc/.test(backend) && /^(inet:)?(localhost|127\.[\d.]+)(:\d+)?$/.test(servers),
  };
};

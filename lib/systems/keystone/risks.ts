import type { Risks } from '../../core/file-kind.ts';
import { lastOf } from '../../core/found-setting.ts';

/** Backends in the memory of a process, or in a file of its machine. */
const UNSHARED = /\.(memory|memory_pickle|dict|dbm)$/;

/** A cache that is not shared keeps what other nodes have revoked, and no run revokes anything. */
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

import type { SiteDecisions } from '../../core/file-kind.ts';
import { lastOf } from '../../core/found-setting.ts';

/** Backends in the memory of a process, or in a file of its machine. */
const UNSHARED = /\.(memory|memory_pickle|dict|dbm)$/;

/** The beginning of `connection` says what database it is, and by which driver it is asked. */
export const keystoneDecisions: SiteDecisions = (settings) => {
  const url = settings.findLast(
    ({ section, name }) => section === 'database' && name === 'connection',
  );
  const { value = '' } = url ?? {};
  // oslo.config fails where there is no such option; `$$` is the sign itself.
  const names = /\$\{?[_a-z]/i.test(value.replaceAll('$$', ''));
  const cache = settings.findLast(({ section, name }) => section === 'cache' && name === 'backend');
  return {
    'a cache that other machines do not share, and that keeps what they revoke': UNSHARED.test(
      cache?.value ?? '',
    ),
    'its only cache is on its own machine':
      /memcache|pylibmc/.test(cache?.value ?? '') &&
      /^(inet:)?(localhost|127\.[\d.]+)(:\d+)?$/.test(
        lastOf(settings, 'memcache_servers')?.value ?? 'localhost',
      ),
    'database and driver': /^[\w+-]+(?=:\/\/)/.exec(value)?.[0] ?? 'none',
    'a $ in connection that stands for another option': names,
  };
};

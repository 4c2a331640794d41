import type { SiteDecisions } from '../../core/file-kind.ts';
import { lastOf } from '../../core/found-setting.ts';

const EVERYTHING = '+@all';

/** Replicas log in as `masteruser`, and need PSYNC; whoever names no user is `default`, as sentinels mostly are. */
export const redisDecisions: SiteDecisions = (settings) => {
  const commandsOf = (user: string): string => {
    const rules = settings.findLast(
      ({ name }) => name.toLowerCase() === `user ${user.toLowerCase()}`,
    );
    if (rules === undefined) return user === 'default' ? EVERYTHING : 'not in these files';
    const words = rules.value.toLowerCase().replace('allcommands', EVERYTHING).split(' ');
    return words.filter((word) => /^([+-]@?[a-z|]+|off)$/.test(word)).join(' ') || 'nothing';
  };
  const said = (name: string): string | undefined => lastOf(settings, name)?.value;
  const dump = said('dbfilename') ?? 'dump.rdb';
  const log = `${said('appenddirname') ?? 'appendonlydir'}/${said('appendfilename') ?? 'appendonly.aof'}`;
  return {
    'the files in which a server looks for its data': `${dump}\n${log}`,
    'replicas tell others a loopback address': isLoopback(said('replica-announce-ip')),
    'replicas speak TLS, and no server does':
      said('tls-replication') === 'yes' && !Number(said('tls-port')),
    'what replicas may do': commandsOf(lastOf(settings, 'masteruser')?.value || 'default'),
    'what the default user may do': commandsOf('default'),
  };
};

/** Clients and the other sentinels are told these addresses as they stand. */
export const sentinelDecisions: SiteDecisions = (settings) => ({
  'sentinels tell others a loopback address': settings.some(
    ({ name, value }) => /^sentinel (monitor|announce-ip)\b/.test(name) && isLoopback(value),
  ),
});

const isLoopback = (words = ''): boolean => /(^|\s)(127\.[\d.]+|::1|localhost)(\s|$)/.test(words);

import { loginsOf, PADDING, type ServerPlace } from '../discovery.ts';
import {
  credentialLines,
  type Guess,
  optionIn,
  portInFiles,
  type ServiceFiles,
  type SystemFiles,
  variableOf,
} from '../hints.ts';
import type { Line } from '../line.ts';
import type { Monitors, WireProtocol } from '../protocol.ts';
import { serverAt } from '../servers.ts';
import { text, texts } from './connection.ts';
import { askRedis } from './driver.ts';
import { isForbidden } from './errors.ts';
import { type Facts, parseInfo } from './info.ts';
import { REDIS_PORT, type RedisOptions, redisOptions, SENTINEL_PORT } from './options.ts';
import { listOf } from './sentinel-status.ts';
import { redisSystem } from './system.ts';

const sentinel: Monitors<RedisOptions> = {
  name: 'sentinel',
  title: 'Sentinel',
  usualPort: SENTINEL_PORT,
  keys: { services: 'sentinels', port: 'sentinelPort', password: 'sentinelPassword' },
  given: ({ sentinels: services, sentinelPort: port, sentinelPassword: password }) => ({
    services,
    port,
    password,
  }),
  signature: {
    product: /sentinel/,
    ports: [SENTINEL_PORT],
    answers: (bytes) => /^-ERR unknown command .GET/i.test(bytes),
    logins: ({ passwords }) => loginsOf([undefined], passwords),
  },
  command: /--sentinel|-sentinel\b|sentinel\w*\.(conf|sh)/,
  settings: async (access, nodes) => {
    const masters = await askRedis(access, 'SENTINEL', 'MASTERS').then(listOf, () => []);
    return masterLines(masters.find(({ ip = '' }) => serverAt(nodes, ip) !== undefined)?.['name']);
  },
};

export const redis = {
  name: 'redis',
  options: redisOptions,
  usualPorts: { plain: REDIS_PORT, tls: REDIS_PORT },
  storesData: true,
  // By default, Sentinel waits 30 s for a silent primary.
  failoverSeconds: 45,
  isAsynchronous: true,
  systemName: 'kv',
  workload: 'set',
  monitors: sentinel,
  system: redisSystem,
  servers: 'replicating',
  signature: {
    product: /redis|valkey|keydb/,
    ports: [REDIS_PORT],
    answers: (bytes) =>
      /^(\$-1\r|-(NOAUTH|NOPERM|DENIED|MOVED|CLUSTERDOWN|MASTERDOWN) )/.test(bytes),
    // Redis would take a lone user name for the password.
    logins: ({ users, passwords }) =>
      loginsOf([undefined, ...users], passwords).filter(
        ({ user, password }) => user === undefined || password !== undefined,
      ),
  },
  hints: {
    commands: { client: /\b(redis|valkey)-cli/, server: /(redis|valkey|keydb)-(server|sentinel)/ },
    passwordOption: 'requirepass',
    guess,
  },
  discovery: {
    hello: '*2\r\n$3\r\nGET\r\n$10\r\nblackstart\r\n',
    primary: 'only-writer',
    identify: async (access) => {
      const masters = await askRedis(access, 'SENTINEL', 'MASTERS').catch(() => undefined);
      if (Array.isArray(masters)) return sentinel.name;
      return askRedis(access, 'CLUSTER', 'NODES').then(
        () => 'redis-cluster',
        (error: unknown) => (isForbidden(error) ? Promise.reject(error) : undefined),
      );
    },
    whyCache: (access, place) => whyCache((...command) => askRedis(access, ...command), place),
    sendLarge: (access, number) => askRedis(access, 'GET', `${number}${PADDING}`),
  },
} satisfies WireProtocol<RedisOptions>;

/** Applications ask for the group by its name. Without this line, a run would follow a new name. */
const masterLines = (name: string | undefined): readonly Line[] =>
  name === undefined ? [] : [{ key: 'master', value: name }];

function guess({ nodes, monitors, through }: SystemFiles): Guess {
  const { port, lines } = portInFiles(nodes, REDIS_PORT);
  const [master] = monitors
    .flatMap(({ texts }) => texts)
    .flatMap((text) => /^[ \t]*sentinel[ \t]+monitor[ \t]+([\w.-]+)[ \t]/m.exec(text)?.[1] ?? []);
  return {
    lines: [
      ...lines,
      ...(monitors.length === 0
        ? []
        : [{ key: 'sentinels', value: monitors.map(({ name }) => name) }]),
      ...portInFiles(monitors, SENTINEL_PORT, { key: 'sentinelPort', isMonitor: true }).lines,
      ...masterLines(master),
      ...through(port),
      ...redisLogin(nodes, monitors),
    ],
  };
}

function redisLogin(
  nodes: readonly ServiceFiles[],
  sentinels: readonly ServiceFiles[],
): readonly Line[] {
  // Servers and sentinels may mount one folder, so only a sentinel's own text counts for it.
  const hasOwnPassword = sentinels.some(({ command, texts }) =>
    [command, ...texts].some(
      (text) => /sentinel monitor/.test(text) && /^[ \t]*(echo +["']?)?requirepass/m.test(text),
    ),
  );
  return credentialLines({
    password: variableOf(nodes, /^(REDIS|VALKEY)_PASSWORD$/) ?? optionIn(nodes, 'requirepass'),
    ...(sentinels.length > 0 && {
      sentinelPassword:
        variableOf(sentinels, /SENTINEL_PASSWORD$/) ??
        (hasOwnPassword ? optionIn(sentinels, 'requirepass') : undefined),
    }),
  });
}

/**
 * The settings that show that a server is meant as a cache. A lack of persistence alone does not, because a database
 * may have lost it by mistake. Snapshots are on by default, so they say nothing against a policy that evicts any key.
 * A server from which clients take jobs is no cache, whatever its settings.
 */
export async function whyCache(
  ask: (...command: readonly [string, ...string[]]) => Promise<unknown>,
  { isDisposable }: ServerPlace,
): Promise<string | undefined> {
  const info = parseInfo(await ask('INFO', 'all').then(text, () => ''));
  const { maxmemory_policy: policy = 'noeviction', aof_enabled: hasAof } = info;
  if (hasAof !== '0' || servesQueues(info)) return undefined;
  if (isDisposable)
    return 'it has no volume and no append-only file, and there is another database';
  if (policy === 'noeviction') return undefined;
  const found = `maxmemory-policy is ${policy}, and appendonly is no`;
  if (policy.startsWith('allkeys')) return found;
  const [, points] = await ask('CONFIG', 'GET', 'save').then(texts, () => []);
  return points === '' ? `${found}, without snapshots` : undefined;
}

/** The commands that take an entry from a list, a sorted set or a stream, as `INFO commandstats` names them. */
const TAKES_A_JOB = /^cmdstat_(b?([lr]pop|lmove|lmpop|zpop|zmpop)|xread)/;

/** A blocking command may be counted only when it returns. */
const servesQueues = (info: Facts): boolean =>
  Number(info['blocked_clients']) > 0 || Object.keys(info).some((name) => TAKES_A_JOB.test(name));

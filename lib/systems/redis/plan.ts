import { readdirSync } from 'node:fs';
import type { Host } from '../../core/cluster/machine.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { ServicePlan } from '../../core/model/topology.ts';
import { MASTER, REDIS, REDIS_PORT, SENTINEL, SENTINEL_PORT, SERVER } from './constants.ts';

/**
 * How a restarted server chooses its role. `as-it-was`: it uses the role in its own file, as with
 * Debian's systemd unit, and Sentinel corrects that later. `ask-sentinels`: it first queries the
 * sentinels of the other machines, as many operators' start scripts do.
 */
export type Rejoin = 'as-it-was' | 'ask-sentinels';

export interface RedisPlanOptions {
  /** Folder with the operator's redis.conf and sentinel.conf. */
  readonly config: string;
  /**
   * Folders whose files are added on top of `config`. redis-*.conf and sentinel-*.conf are read
   * too.
   */
  readonly overlays: readonly string[];
  /** The number of machines that run a sentinel, starting with the first. */
  readonly sentinels: number;
  readonly quorum: number | undefined;
  readonly rejoin: Rejoin;
}

/** The Redis server service. The first machine's server is the initial primary. */
export function serverPlan({ config, overlays, sentinels, rejoin }: RedisPlanOptions): ServicePlan {
  assertFile(config, 'redis.conf');
  return {
    name: SERVER,
    system: REDIS,
    image: REDIS,
    port: REDIS_PORT,
    environment: (self, all) => ({
      REDIS_SELF: self.address,
      REDIS_PRIMARY: primaryOf(all).address,
      REDIS_SENTINELS:
        rejoin === 'as-it-was' ? '' : addresses(all.slice(0, sentinels).filter(unless(self))),
      SENTINEL_MASTER: MASTER,
    }),
    config: { folder: config, overlays, target: '/etc/redis' },
    data: ['/var/lib/redis'],
    // Just after a full sync, Redis ignores SIGTERM with "Writing initial AOF, can't exit".
    forgetsSigterm: true,
    arguments: (self) => ['redis-node', '--replica-announce-ip', self.address],
    memoryMiB: 32,
  };
}

/** The sentinel service. It starts with the state that a running group would have saved. */
export function sentinelPlan({
  config,
  overlays,
  sentinels,
  quorum,
}: RedisPlanOptions): ServicePlan {
  assertFile(config, 'sentinel.conf');
  return {
    name: SENTINEL,
    system: REDIS,
    image: REDIS,
    port: SENTINEL_PORT,
    environment: (self, all) => ({
      REDIS_SELF: self.address,
      REDIS_PRIMARY: primaryOf(all).address,
      REDIS_REPLICAS: addresses(all.filter(unless(primaryOf(all)))),
      SENTINEL_NAMES: all
        .slice(0, sentinels)
        .map(({ name, address }) => `${name}=${address}`)
        .join(' '),
      SENTINEL_MASTER: MASTER,
      SENTINEL_QUORUM: quorum === undefined ? '' : `${quorum}`,
    }),
    config: { folder: config, overlays, target: '/etc/redis' },
    data: ['/var/lib/sentinel'],
    arguments: () => ['sentinel-node'],
    memoryMiB: 16,
  };
}

function primaryOf([first]: readonly Host[]): Host {
  if (first === undefined) throw new RangeError('redis runs on no machine');
  return first;
}

const addresses = (hosts: readonly Host[]): string => hosts.map(({ address }) => address).join(' ');

const unless =
  (self: Host) =>
  ({ name }: Host): boolean =>
    name !== self.name;

function assertFile(folder: string, file: string): void {
  const found = listFolder(folder);
  if (found.includes(file)) return;
  throw new UsageError(
    `redis config: expected a folder with redis.conf and sentinel.conf, found ${found.join(', ') || 'nothing'} in ${folder}`,
    { hint: 'fixtures/redis is an example.' },
  );
}

function listFolder(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch (cause) {
    throw new UsageError(
      `redis config: expected a folder with redis.conf and sentinel.conf, but ${folder} is not a readable folder`,
      { hint: 'fixtures/redis is an example.', cause },
    );
  }
}

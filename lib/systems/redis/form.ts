import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilRedundant,
  whileRunning,
} from '../../core/model/forming.ts';
import type { FormOptions } from '../../core/model/system.ts';
import { connectWatcher } from '../../protocols/redis/connection.ts';
import { SENTINEL_PORT } from '../../protocols/redis/ports.ts';
import { redisRedundancy } from '../../protocols/redis/redundancy.ts';
import { hasSentinel } from './access.ts';
import { REDIS, SENTINEL, SERVER } from './constants.ts';
import { watchRedis } from './watch.ts';

/** A server that restarts as a second primary is demoted after 8 to 20 s. */
const FORM_WITHIN_MS = 60_000;
const STOP_WITHIN_MS = 20_000;

/**
 * Starts all stopped services together. A replica waits for its primary by itself, and sentinels
 * already know their peers (images/redis).
 */
export async function formRedis(machines: readonly Machine[], options: FormOptions): Promise<void> {
  const services = servicesOf(machines, REDIS, [SENTINEL, SERVER]);
  await allAfterSettled(services.map(startUnlessRunning));
  options.progress(`waiting for ${machines.length} servers and their sentinels to agree`);
  const sentinels = machines.filter(hasSentinel);
  await allAfterSettled(
    sentinels.map((machine) =>
      whileRunning(`the sentinel of ${machine.name} responds`, () => trySpeedUpPings(machine), {
        ...options,
        services: servicesOf([machine], REDIS, [SENTINEL]),
        everyMs: 10,
        withinMs: FORM_WITHIN_MS,
      }),
    ),
  );
  await untilRedundant(
    'Redis has a primary, its replicas and all sentinels',
    machines,
    { watch: watchRedis, redundancy: redisRedundancy },
    { ...options, services, everyMs: 20, withinMs: FORM_WITHIN_MS },
  );
  await allAfterSettled(sentinels.map(restorePingPeriod));
}

async function trySpeedUpPings(machine: Machine): Promise<{ done: true }> {
  await shortenPingPeriod(machine);
  return { done: true };
}

/** Stops the sentinels first, so that stopping the primary causes no failover. */
export async function stopRedis(
  machines: readonly Machine[],
  { progress }: FormOptions,
): Promise<void> {
  for (const name of [SENTINEL, SERVER]) {
    progress(`stopping every ${name}`);
    await allAfterSettled(
      servicesOf(machines, REDIS, [name]).map((service) => stopIfRunning(service, STOP_WITHIN_MS)),
    );
  }
}

/**
 * Sentinel's built-in value: sentinel.c, SENTINEL_PING_PERIOD. No configuration file changes it.
 */
const PING_PERIOD_MS = 1_000;
const FORMING_PING_PERIOD_MS = 50;
const WITHIN_MS = 1_000;

/**
 * Shortens the ping period while the group forms. A sentinel retries a peer that was not listening
 * yet only after this period, which would be most of the startup time.
 */
const shortenPingPeriod = (machine: Machine): Promise<void> =>
  setPingPeriod(machine, FORMING_PING_PERIOD_MS);

/**
 * Restores the built-in ping period. Rejects if it cannot, because failure detection would be
 * unrealistically fast.
 */
const restorePingPeriod = (machine: Machine): Promise<void> =>
  setPingPeriod(machine, PING_PERIOD_MS);

async function setPingPeriod({ address }: Machine, periodMs: number): Promise<void> {
  const connection = await connectWatcher(address, SENTINEL_PORT, WITHIN_MS);
  try {
    await connection.call('SENTINEL', 'DEBUG', 'PING-PERIOD', periodMs);
  } finally {
    connection.destroy();
  }
}

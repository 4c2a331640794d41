import type { Machine } from '../../core/machine.ts';
import { connectWatcher } from './connect.ts';
import { SENTINEL_PORT } from './port.ts';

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
export const shortenPingPeriod = (machine: Machine): Promise<void> =>
  setPingPeriod(machine, FORMING_PING_PERIOD_MS);

/**
 * Restores the built-in ping period. Rejects if it cannot, because failure detection would be
 * unrealistically fast.
 */
export const restorePingPeriod = (machine: Machine): Promise<void> =>
  setPingPeriod(machine, PING_PERIOD_MS);

async function setPingPeriod({ address }: Machine, periodMs: number): Promise<void> {
  const connection = await connectWatcher(address, SENTINEL_PORT, WITHIN_MS);
  try {
    await connection.call('SENTINEL', 'DEBUG', 'PING-PERIOD', periodMs);
  } finally {
    connection.destroy();
  }
}

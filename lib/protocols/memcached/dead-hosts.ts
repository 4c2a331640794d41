import { hostOf } from './hashing.ts';
import type { MemcachedClient } from './settings.ts';

/** One client's view of the hosts. Another client may have a different view at the same time. */
export interface Hosts {
  /** The host that currently owns a key. Undefined if every host is dead. */
  hostFor(key: string, now: number): string | undefined;
  /** Whether to send a request to this host, or skip it until its next retry. */
  asks(host: string, now: number): boolean;
  served(host: string): void;
  failed(host: string, now: number): void;
}

/** Never removes a host, even if it fails. */
export const keepDeadHosts = (all: readonly string[]): Hosts => ({
  hostFor: (key) => hostOf(key, all),
  asks: () => true,
  served: () => undefined,
  failed: () => undefined,
});

interface Failing {
  /** Retries after the first failure. */
  attempts: number;
  failedAt: number;
}

/**
 * Removes dead hosts in the same steps as pymemcache's HashClient (client/hash.py of 3.5):
 *
 * - A failed host is skipped for `retryTimeoutMs` and then retried, `retryAttempts` times.
 * - The next request removes it from the ring, but is still sent to it.
 * - Once per `deadTimeoutMs`, the client restores hosts that have been dead for that long. So a host
 *   returns after one to two times that period. Its earlier failures are still counted.
 */
export function removeDeadHosts(
  all: readonly string[],
  { retryAttempts, retryTimeoutMs, deadTimeoutMs, allDead }: MemcachedClient,
  openedAt: number,
): Hosts {
  const failing = new Map<string, Failing>();
  const dead = new Map<string, number>();
  let checkedAt = openedAt;

  const remove = (host: string, now: number): void => {
    failing.delete(host);
    dead.set(host, now);
    if (allDead === 'asks-all-again' && dead.size === all.length) dead.clear();
  };
  const bringBack = (now: number): void => {
    if (dead.size === 0 || now - checkedAt <= deadTimeoutMs) return;
    checkedAt = now;
    for (const [host, since] of dead) if (now - since > deadTimeoutMs) dead.delete(host);
  };

  return {
    hostFor: (key, now) => {
      bringBack(now);
      return hostOf(
        key,
        all.filter((host) => !dead.has(host)),
      );
    },
    asks: (host, now) => {
      const known = failing.get(host);
      if (known === undefined) return true;
      if (known.attempts < retryAttempts) return now - known.failedAt > retryTimeoutMs;
      remove(host, now);
      return true;
    },
    served: (host) => {
      failing.delete(host);
    },
    failed: (host, now) => {
      const known = failing.get(host);
      if (known !== undefined) {
        known.attempts += 1;
        known.failedAt = now;
      } else if (retryAttempts > 0) {
        failing.set(host, { attempts: 0, failedAt: now });
      } else {
        remove(host, now);
      }
    },
  };
}

export const hostsFor = (
  all: readonly string[],
  client: MemcachedClient,
  openedAt: number,
): Hosts => {
  switch (client.hashing) {
    case 'keeps-dead-hosts':
      return keepDeadHosts(all);
    case 'removes-dead-hosts':
      return removeDeadHosts(all, client, openedAt);
  }
};

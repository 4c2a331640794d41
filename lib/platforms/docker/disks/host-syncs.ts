import { basename } from 'node:path';
import { monotonicClock } from '../../../core/async/clock.ts';
import { readIfThere } from '../host/read-if-there.ts';

const POLL_EVERY_MS = 100;

/** The flush count: field 16 of block/stat in the kernel's documentation, since Linux 5.5. */
export const flushesOf = (device: string): string =>
  readIfThere(`/sys/block/${basename(device)}/stat`)
    ?.trim()
    .split(/\s+/)[15] ?? '';

export interface HostSyncs extends Disposable {
  /** Clock times. */
  readonly times: readonly number[];
}

/**
 * Notices each sync(2) outside the machines, which flushes all their disks. `device` has a mounted
 * ext4 that no program uses, so nothing else flushes it: see ext4_sync_fs in fs/ext4/super.c.
 */
export function watchHostSyncs(device: string): HostSyncs {
  const times: number[] = [];
  let last = flushesOf(device);
  const timer = setInterval(() => {
    const count = flushesOf(device);
    if (count !== last) times.push(monotonicClock.now());
    last = count;
  }, POLL_EVERY_MS).unref();
  return { times, [Symbol.dispose]: () => clearInterval(timer) };
}

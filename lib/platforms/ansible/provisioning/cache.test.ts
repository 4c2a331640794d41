import { randomBytes } from 'node:crypto';
import {
  globSync,
  mkdirSync,
  readdirSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { silent } from '../../../core/async/progress.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { cached, clearCache } from './cache.ts';

function emptyCache(limit = '') {
  const env = { XDG_CACHE_HOME: temporaryFolder(), BLACKSTART_CACHE_GIB: limit };
  const root = join(env.XDG_CACHE_HOME, 'blackstart', 'machines');
  return { env, root, progress: silent, names: () => readdirSync(root).sort() };
}

const oneMiB = async (folder: string) =>
  writeFileSync(join(folder, 'disk'), randomBytes(2 ** 20), { flush: true });

test('two callers make an entry once, and only its owner can read it', async () => {
  const [cache, make] = [emptyCache(), vi.fn(oneMiB)];
  const [one, other] = await Promise.all([cached('a', make, cache), cached('a', make, cache)]);
  expect(make).toHaveBeenCalledOnce();
  expect(other).toBe(one);
  expect(statSync(one).mode & 0o77).toBe(0);
});

test('neither a failure nor a dead process leaves an entry or a lock', async () => {
  const cache = emptyCache();
  mkdirSync(
    join(cache.root, `a.${encodeURIComponent(`${hostname()}/earlier-boot/1/1`)}.unfinished`),
    { recursive: true },
  );
  await expect(
    cached('a', (folder) => oneMiB(folder).then(() => Promise.reject(new Error('no'))), cache),
  ).rejects.toThrow('no');
  expect(cache.names()).toEqual([]);
});

test('the limit removes the oldest entry, and clearing all but those in use', async () => {
  const cache = emptyCache(String(2.5 / 1_024));
  for (const [time, key] of ['b', 'a'].entries()) {
    const entry = await cached(key, oneMiB, cache);
    for (const user of globSync(join(entry, 'used-by-*'))) rmSync(user);
    utimesSync(entry, time, time);
  }
  await cached('c', oneMiB, cache);
  expect(cache.names()).toEqual(['a', 'c']);
  clearCache(cache.env);
  expect(cache.names()).toEqual(['c']);
});

test('a limit must be a number', async () => {
  await expect(cached('a', oneMiB, emptyCache('5G'))).rejects.toThrow(
    "expected a number, found '5G'",
  );
});

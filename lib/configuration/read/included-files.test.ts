import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readLayer } from './read-layer.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function write(path: string, text = ''): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
}

const namesIn = (inner: string) =>
  readLayer('--candidate', join(folder, inner))
    .files.map(({ name }) => name)
    .toSorted();

test('included files are found from any parent folder, at any depth', () => {
  write('etc/redis/redis.conf', 'include /etc/redis/site.conf\ninclude /etc/redis/conf.d/*.conf\n');
  write('etc/redis/site.conf', 'include "/etc/redis/redis-common.conf"\n');
  write('etc/redis/redis-common.conf', 'include /etc/redis/site.conf\n');
  write('etc/redis/conf.d/10-a.conf');
  write('etc/redis/unused.conf');
  const expected = [
    'included/etc/redis/conf.d/10-a.conf',
    'included/etc/redis/redis-common.conf',
    'included/etc/redis/site.conf',
    'redis.conf',
  ];
  for (const given of ['', 'etc', 'etc/redis']) expect(namesIn(given)).toEqual(expected);
  expect(readLayer('--candidate', folder).passedOver).toEqual(['etc/redis/unused.conf']);
});

test('a main file keeps its path, and an include of a missing folder matches no other folder', () => {
  write('redis.conf', 'include /etc/redis/conf.d/*.conf\n');
  write('redis-more.conf', 'include /etc/redis/redis.conf\n');
  write('other.conf');
  expect(namesIn('')).toEqual(['redis-more.conf', 'redis.conf']);
});

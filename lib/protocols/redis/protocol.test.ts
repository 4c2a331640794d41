import { expect, test } from 'vitest';
import { whyCache } from './protocol.ts';

const USUAL = '3600 1 300 100 60 10000';
const KEPT = { isDisposable: false };

test.each([
  ['allkeys-lru', 0, '', true],
  ['allkeys-lfu', 0, USUAL, true],
  ['volatile-lru', 0, '', true],
  ['volatile-lru', 0, USUAL, false],
  ['allkeys-lru', 1, '', false],
  ['noeviction', 0, '', false],
])(
  'with %s, aof_enabled %i and save "%s", a server is a cache: %s',
  async (policy, aof, save, is) => {
    const info = `maxmemory_policy:${policy}\r\naof_enabled:${aof}\r\n`;
    const why = await whyCache(
      async (command) => (command === 'INFO' ? info : ['save', save]),
      KEPT,
    );
    expect(why !== undefined).toBe(is);
  },
);

test('a server that does not tell its settings is a store', async () => {
  expect(await whyCache(() => Promise.reject(new Error('NOPERM')), KEPT)).toBeUndefined();
});

test.each([
  [0, true],
  [1, false],
])(
  'without a volume, beside a database, and with aof_enabled %i, it is a cache: %s',
  async (aof, is) => {
    const info = `maxmemory_policy:noeviction\r\naof_enabled:${aof}\r\n`;
    expect((await whyCache(async () => info, { isDisposable: true })) !== undefined).toBe(is);
  },
);

test.each([
  ['blocked_clients:0\r\ncmdstat_get:calls=9', true],
  ['blocked_clients:1', false],
  ['cmdstat_brpop:calls=1', false],
  ['cmdstat_rpoplpush:calls=1', false],
  ['cmdstat_xreadgroup:calls=1', false],
])('a server with the settings of a cache that reports %j is a cache: %s', async (use, is) => {
  const info = `maxmemory_policy:allkeys-lru\r\naof_enabled:0\r\n${use}\r\n`;
  expect((await whyCache(async () => info, { isDisposable: true })) !== undefined).toBe(is);
});

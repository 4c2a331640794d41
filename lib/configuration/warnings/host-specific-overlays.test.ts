import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { chaos, redisSentinel, set } from '../../index.ts';
import { overlayWarnings } from './host-specific-overlays.ts';

test.for([
  ['utf8', 'redis.conf: it has a byte-order mark'],
  ['utf16le', 'redis.conf: it is in UTF-16'],
] as const)('an overlay in %s with a byte-order mark is named', ([encoding, words]) => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'redis.conf'), '\ufeffhz 20\n', encoding);
  const scenario = chaos('overlay', {
    title: 'An overlay',
    topology: redisSentinel({ overlays: [folder] }),
    workloads: [set({ on: 'redis' })],
    schedule: [],
    expect: [],
  });
  expect(overlayWarnings(scenario)).toEqual([expect.stringContaining(words)]);
});

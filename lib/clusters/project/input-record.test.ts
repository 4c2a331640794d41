import { realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { sightingsOf } from './input-record.ts';

test('a link keeps its state when the project no longer uses its folder', async () => {
  const folder = realpathSync(temporaryFolder({ COPYING: 'text' }));
  symlinkSync('COPYING', join(folder, 'LICENSE'));
  symlinkSync('absent', join(folder, 'dangling'));
  const inputs = { definitions: [], paths: [folder], secretFiles: [], remote: [] };
  const used = await sightingsOf([inputs], []);
  const unused = await sightingsOf([], [...used.keys()]);
  expect(used.size).toBe(3);
  expect([...unused]).toEqual([...used].map(([key, one]) => [key, { ...one, isFormer: true }]));
});

import { expect, test } from 'vitest';
import { galera } from '../../index.ts';
import { withDiskRemedy } from './disk-remedy.ts';

const ALARM = 'the broker blocks publishers: low on disk';
const thin = {
  ...galera(),
  platform: { name: 'toy', parts: { has: [] }, hasThinDisks: true },
} as const;

test('only a lack of disk space names diskSize, and only if the topology has that setting', () => {
  expect(withDiskRemedy(ALARM, thin)).toMatch(/low on disk; .*raise `diskSize`/);
  expect(withDiskRemedy('low on memory', thin)).toBe('low on memory');
  expect(withDiskRemedy(ALARM, galera())).toBe(ALARM);
});

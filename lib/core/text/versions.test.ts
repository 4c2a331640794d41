import { expect, test } from 'vitest';
import { isOlder } from './versions.ts';

test.each([
  ['2.9.1', '2.20', true],
  ['v2.20.0-desktop.1', '2.20', false],
  ['1.0.0~rc93+ds1', '1.3.2', true],
  ['1.3.2+ds1', '1.3.2', false],
  ['2.6.12', '2.7-dev5', true],
  ['2.0', '1.46', false],
  ['dev', '2.20', false],
])('whether %s is older than %s: %s', (version, than, expected) => {
  expect(isOlder(version, than)).toBe(expected);
});

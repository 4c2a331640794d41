import { expect, test } from 'vitest';
import { matchesText } from './file-patterns.ts';

test.each([
  ['docker.io/db/a/b:1', 'docker.io/db/*:*', true],
  ['dockerxio/db:1', 'docker.io/*', false],
  ['/dev/sda', '?*', true],
  ['.hidden', '*', true],
  ['', '*', true],
  ['', '?*', false],
  ['sda', 'sd[!a]', false],
  ['a+b', 'a+b', true],
])('whether %j matches %j: %s', (text, glob, expected) => {
  expect(matchesText(text, glob)).toBe(expected);
});

import { basename, dirname } from 'node:path';
import { expect, test } from 'vitest';
import { findChromium } from './chromium.ts';

const program = process.execPath;
const PATH = dirname(program);

test.each([program, basename(program)])('a browser is named by its path or its name', (named) => {
  expect(findChromium({ BLACKSTART_CHROMIUM: named, PATH })).toBe(program);
});

test.each(['/nonexistent', 'nonexistent', PATH])(
  'what is no program is refused by name',
  (named) => {
    expect(() => findChromium({ BLACKSTART_CHROMIUM: named, PATH })).toThrow(
      `BLACKSTART_CHROMIUM is ${named};`,
    );
  },
);

test('an empty name does without a browser', () => {
  expect(findChromium({ BLACKSTART_CHROMIUM: '', PATH: '/usr/bin' })).toBeUndefined();
});

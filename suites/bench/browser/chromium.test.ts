import { basename, dirname } from 'node:path';
import { expect, test } from 'vitest';
import { findChromium } from './chromium.ts';

const program = process.execPath;
const PATH = dirname(program);

test.each([program, basename(program)])('a browser can be given by path or by name', (named) => {
  expect(findChromium({ BLACKSTART_CHROMIUM: named, PATH })).toBe(program);
});

test.each(['/nonexistent', 'nonexistent', PATH])(
  'a value that is not a program is rejected, and the error names it',
  (named) => {
    expect(() => findChromium({ BLACKSTART_CHROMIUM: named, PATH })).toThrow(
      `BLACKSTART_CHROMIUM is ${named};`,
    );
  },
);

test('an empty value disables the browser', () => {
  expect(findChromium({ BLACKSTART_CHROMIUM: '', PATH: '/usr/bin' })).toBeUndefined();
});

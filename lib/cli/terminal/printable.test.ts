import { expect, test } from 'vitest';
import { printable } from './printable.ts';

const typed = 'a\u0000b\u001b[2Jc\u009bd\re\tf\n';

test('control characters are escaped', () => {
  expect(printable(typed, { colour: 'no' })).toBe('a\\x00b\\x1b[2Jc\\x9bd\\x0de\tf\n');
  expect(printable('\u001b[31mred', { colour: 'no' })).toBe('\\x1b[31mred');
});

test('colour codes are kept if colours are enabled', () => {
  const text = `\u001b[31mred\u001b[39m ${typed}`;
  expect(printable(text, { colour: 'yes' })).toBe(
    '\u001b[31mred\u001b[39m a\\x00b\\x1b[2Jc\\x9bd\\x0de\tf\n',
  );
});

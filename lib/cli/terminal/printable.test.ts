import { format } from 'node:util';
import { expect, test } from 'vitest';
import { printable } from '../../core/text/printable.ts';
import { coloured } from './printable.ts';

const typed = 'a\u0000b\u001b[2Jc\u009bd\re\tf\n';
const shown = 'a\\x00b\\x1b[2Jc\\u009bd\\x0de\tf\n';

test('control characters are escaped, also those of colours', () => {
  expect(printable(`\u001b[31m${typed}`)).toBe(`\\x1b[31m${shown}`);
});

test('JSON stays valid', () => {
  const text = `${typed}\u007f`;
  expect(JSON.parse(printable(JSON.stringify(text)))).toBe(text);
});

test('a coloured report keeps only its colours', () => {
  const red = '\u001b[31mred\u001b[39m 100%s ';
  expect(format(coloured(`${red}${typed}`))).toBe(`${red}${shown}`);
});

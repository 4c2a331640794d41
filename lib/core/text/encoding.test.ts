import { expect, test } from 'vitest';
import { decodeForProduct, decodeText, encodeText } from './encoding.ts';

const TEXT = '[mysqld]\n# Größe\nport = 1\n';

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16, little endian', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
  ['UTF-16, big endian', Buffer.from(`\ufeff${TEXT}`, 'utf16le').swap16()],
])('%s gives the same text', (_, bytes) => {
  expect([decodeText(bytes), decodeForProduct(bytes)]).toEqual([TEXT, TEXT]);
});

test.each(['\r\n', '\r'])('a product gets the line ending %j as LF', (ending) => {
  expect(decodeForProduct(Buffer.from(TEXT.replaceAll('\n', ending)))).toBe(TEXT);
});

test('a product gets every byte of an unknown encoding, also beside added text', () => {
  const bytes = Buffer.from(Array.from({ length: 224 }, (_, index) => index + 32));
  expect(encodeText(`${decodeForProduct(bytes)}ä`)).toEqual(
    Buffer.concat([bytes, Buffer.from('ä')]),
  );
});

// The only place that decides how the bytes of a user's file become text. It guesses no encoding.
import { isUtf8 } from 'node:buffer';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/** Decodes UTF-8, or the encoding that a byte-order mark names, and removes the mark. An invalid byte becomes U+FFFD. */
export const decodeText = (bytes: Uint8Array): string =>
  new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8').decode(bytes);

/** An encoding that products misread: UTF-8 with a byte-order mark (`marked`), or UTF-16. */
export type SavedAs = 'marked' | 'UTF-16';

export function savedAs(bytes: Uint8Array): SavedAs | undefined {
  const marked = getBOMEncoding(bytes);
  if (marked === null) return undefined;
  return marked === 'utf-8' ? 'marked' : 'UTF-16';
}

/** Whether `decodeText` knows the encoding. */
export const isUnicode = (bytes: Uint8Array): boolean =>
  isUtf8(bytes) || savedAs(bytes) === 'UTF-16';

/** The Encoding Standard's `x-user-defined` gives each byte above 127 one of these private characters. */
export const RAW_BYTE = /([\uf780-\uf7ff])/g;

export const byteOf = (raw: string): number => raw.charCodeAt(0) & 0xff;

/**
 * Decodes a script or a file that a product will get, with Unix line endings. In an unknown encoding, each byte outside
 * ASCII becomes a `RAW_BYTE`, which `encodeText` restores.
 */
export function decodeForProduct(bytes: Uint8Array): string {
  const text = isUnicode(bytes)
    ? decodeText(bytes)
    : new TextDecoder('x-user-defined').decode(bytes);
  return withUnixLineEndings(text);
}

/** The bytes that a product gets for a text: UTF-8, and each `RAW_BYTE` as it was saved. */
export const encodeText = (text: string): Buffer =>
  Buffer.concat(
    text
      .split(RAW_BYTE)
      .map((part, index) => (index % 2 === 0 ? Buffer.from(part) : Buffer.of(byteOf(part)))),
  );

/** Windows ends lines with CR LF, and classic Mac OS with CR. */
export const withUnixLineEndings = (text: string): string => text.replaceAll(/\r\n?/g, '\n');

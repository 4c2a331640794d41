import { UsageError } from '../../core/errors/errors.ts';
import { lineNumbers } from '../../core/text/line-numbers.ts';

/**
 * Decodes UTF-8 or UTF-16, with or without a byte-order mark, and normalises line endings.
 * Every file of the user is read through this function.
 *
 * @param name the file name for error messages. Other encodings are rejected, not partly decoded.
 */
export function decodeText(bytes: Uint8Array, name: string): string {
  const encoding = encodingOf(bytes);
  try {
    // The decoder removes a byte-order mark.
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return withUnixLineEndings(text);
  } catch (cause) {
    const packing = compressionOf(bytes);
    if (packing !== undefined) {
      throw new UsageError(`${name} is compressed with ${packing.name}: expected plain text`, {
        hint: `Decompress it: ${packing.unpack}`,
        cause,
      });
    }
    throw new UsageError(
      `${name} ${describeInvalidBytes(bytes, encoding)}: expected text in UTF-8`,
      {
        hint: `Convert it, for example: iconv --from-code=WINDOWS-1252 --to-code=UTF-8 FILE > converted. Remove it if it is not a text file.`,
        cause,
      },
    );
  }
}

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/**
 * Detects the encoding by the byte-order mark. Without one, UTF-16 text starts with a zero in every
 * second byte.
 */
export function encodingOf(bytes: Uint8Array): Encoding {
  const [first = 1, second = 1, third = 1, fourth = 1] = bytes;
  if ((first === 0xff && second === 0xfe) || (first > 0 && second === 0 && third > 0 && !fourth)) {
    return 'utf-16le';
  }
  if ((first === 0xfe && second === 0xff) || (first === 0 && second > 0 && !third && fourth > 0)) {
    return 'utf-16be';
  }
  return 'utf-8';
}

/** Windows ends lines with CR LF, and classic Mac OS with CR. */
const withUnixLineEndings = (text: string): string => text.replaceAll(/\r\n?/g, '\n');

/** Describes where decoding fails. */
function describeInvalidBytes(bytes: Uint8Array, encoding: Encoding): string {
  if (encoding !== 'utf-8') return 'seems to be UTF-16, but is truncated or damaged';
  const lines = withUnixLineEndings(new TextDecoder(encoding).decode(bytes)).split('\n');
  return lineNumbers(lines.flatMap((line, index) => (line.includes('\ufffd') ? [index + 1] : [])));
}

interface Compression {
  readonly name: string;
  /** Its magic bytes. */
  readonly begins: readonly number[];
  /** The command that decompresses such a file. */
  readonly unpack: string;
}

const compressions: readonly Compression[] = [
  { name: 'gzip', begins: [0x1f, 0x8b], unpack: 'gunzip -c FILE > unpacked' },
  { name: 'bzip2', begins: [0x42, 0x5a, 0x68], unpack: 'bunzip2 -c FILE > unpacked' },
  { name: 'xz', begins: [0xfd, 0x37, 0x7a, 0x58, 0x5a, 0], unpack: 'xz -dc FILE > unpacked' },
  { name: 'zstd', begins: [0x28, 0xb5, 0x2f, 0xfd], unpack: 'zstd -dc FILE > unpacked' },
  { name: 'zip', begins: [0x50, 0x4b, 3, 4], unpack: 'unzip FILE' },
];

/** Detects the compression format of a file by its first bytes. */
const compressionOf = (bytes: Uint8Array): Compression | undefined =>
  compressions.find(({ begins }) => begins.every((byte, index) => bytes[index] === byte));

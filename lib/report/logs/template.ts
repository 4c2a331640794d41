/** Only this much of a line is read. */
export const READ_LENGTH = 8_000;

const SEPARATOR = 0;
const LETTER = 1;
const DIGIT = 2;

/** The kind of each byte of UTF-8. */
const KINDS = Uint8Array.from({ length: 256 }, (_, byte) => {
  const character = String.fromCharCode(byte);
  if (/\d/.test(character)) return DIGIT;
  return byte > 127 || /[\w+-]/.test(character) ? LETTER : SEPARATOR;
});

const SPACE = 32;
const QUOTE = 34;
const FNV_PRIME = 16_777_619;

const bytes = Buffer.alloc(READ_LENGTH + 1);

/**
 * Identifies the template of a log line: its words without those that contain a digit, as times, addresses and ids do.
 * It is a 31-bit hash from one pass over the bytes, which allocates nothing.
 */
export function templateOf(line: string): number {
  const length = bytes.write(line, 0, READ_LENGTH);
  bytes[length] = SPACE;
  let template = 0;
  let word = 0;
  let kinds = SEPARATOR;
  for (let at = 0; at <= length; at += 1) {
    const byte = bytes[at] ?? SPACE;
    const kind = KINDS[byte] ?? LETTER;
    if (kind !== SEPARATOR) {
      kinds |= kind;
      word = Math.imul(word, 33) ^ byte;
      continue;
    }
    if (kinds === LETTER || (kinds === DIGIT && endsStatus(at)))
      template = Math.imul(template ^ word, FNV_PRIME);
    word = 0;
    kinds = SEPARATOR;
  }
  return template >> 1;
}

/** In an access log, three digits after the quoted request are all that distinguishes an error. */
const endsStatus = (at: number): boolean =>
  at >= 5 && bytes[at - 5] === QUOTE && bytes[at - 4] === SPACE;

/** Paths, and the names of days and months. */
const NO_WORDS =
  /(?<![\w/])\/[\w./-]+|\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\b/g;

/** The words of a line in lower case, without those that contain a digit. `writeConcern` and `no-good` are two each. */
export const wordsOf = (line: string): readonly string[] =>
  (
    line
      .slice(0, READ_LENGTH)
      .replaceAll(NO_WORDS, ' ')
      .replaceAll(/(?<=" )5\d\d\b/g, 'server error')
      .match(/[\p{L}\d]+(?:'t)?/gu) ?? []
  )
    .filter((word) => word.length > 1 && !/\d/.test(word))
    .flatMap((word) => word.split(/(?<=[a-z])(?=[A-Z])/))
    .map((word) => word.toLowerCase());

/** The share of words that two lines have in common, from 0 to 1. */
export function similarity(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  let shared = 0;
  for (const word of one) if (other.has(word)) shared += 1;
  return shared / Math.max(1, one.size + other.size - shared);
}

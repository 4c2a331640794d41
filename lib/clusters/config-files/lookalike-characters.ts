import { lineNumbers } from '../../core/text/line-numbers.ts';
import { shortList } from '../../core/text/wording.ts';

/** A problem with characters that a product reads differently from a person, and how to fix it. */
export interface TextProblem {
  /** `lines 3-5: expected a space, found a non-breaking space (U+00A0)` */
  readonly message: string;
  readonly hint: string;
}

/** Non-ASCII spaces and invisible characters. */
const BLANKS = /[[\p{Zs}\p{Zl}\p{Zp}\p{Cf}]--[ ]]/gv;
/** Typographic quotes and dashes. A dash that is followed by a space is ordinary punctuation. */
const QUOTES = /[“”„‟‘’‚‛«»‹›]/g;
const DASHES = /[‐‑]|[‒–—―−](?=\S)/g;

/**
 * A `name = value` line. Its value may be free text, in which any kind of space between words is
 * harmless.
 */
const NAMED = /^\s*[\w.-]+\s*=/;
const BETWEEN_WORDS = /(?<=\p{L})\p{Zs}(?=\p{L})/gu;

const CONTROLS = /[\p{Cc}--[\t\n\v\f]]/gv;

/** Comment lines and trailing comments. */
const COMMENT = /^\s*(?:[#;%]|!(?!include)).*|\s(?:#|%%?\s).*/;
const QUOTED = /"[^"]*"|'[^']*'/g;

export const withoutComments = (text: string): readonly string[] =>
  text.split('\n').map((line) => line.replace(COMMENT, ''));

/**
 * Finds Unicode look-alikes of spaces, quotes and dashes in the settings of a file. Comments may
 * contain anything.
 */
export function lookalikeCharacters(text: string): readonly TextProblem[] {
  if (!/[^\p{ASCII}]/u.test(text)) return [];
  const lines = withoutComments(text);
  const outsideOfTexts = lines.map((line) =>
    NAMED.test(line) ? line.replaceAll(BETWEEN_WORDS, ' ') : line,
  );
  const unquoted = lines.map((line) => line.replaceAll(QUOTED, ''));
  return [
    ...found(outsideOfTexts, {
      signs: BLANKS,
      say: (signs) => `expected a space, found ${shortList(signs.map(blankName), 3)}`,
      hint: BLANK_HINT,
    }),
    ...found(unquoted, {
      signs: QUOTES,
      say: (signs) => `expected " or ', found ${signs.join(' ')}`,
      hint: TYPED_HINT,
    }),
    ...found(unquoted, {
      signs: DASHES,
      say: (signs) => `expected -, found ${signs.map(withCode).join(' ')}`,
      hint: TYPED_HINT,
    }),
  ];
}

/** Replaces the look-alikes with their ASCII equivalents. */
export const withAsciiLookalikes = (text: string): string =>
  text
    .replaceAll(/[\p{Cf}]/gu, '')
    .replaceAll(BLANKS, ' ')
    .replaceAll(/[“”„‟«»]/g, '"')
    .replaceAll(QUOTES, "'")
    .replaceAll(DASHES, '-');

/** Finds control characters anywhere in a text. A terminal would interpret them. */
export const controlCharacters = (text: string): readonly TextProblem[] =>
  found(text.split('\n'), {
    signs: CONTROLS,
    say: (signs) => `expected text, found ${shortList(signs.map(controlName), 3)}`,
    hint: 'Unpack the file if it is compressed, save it as UTF-8 if it is in UTF-16, or remove it if it is not text. Otherwise remove these characters: tr -d "\\000-\\010\\016-\\037\\177" < FILE > cleaned',
  });

const BLANK_HINT =
  "This usually comes from copying from a web page. To replace them with plain spaces: perl -CSD -i -pe 's/\\p{Cf}//g; s/\\p{Zs}/ /g' FILE";
const TYPED_HINT =
  'This usually comes from a text editor with smart punctuation. Replace them with plain quotes and dashes.';

interface Kind {
  readonly signs: RegExp;
  readonly say: (signs: readonly string[]) => string;
  readonly hint: string;
}

function found(lines: readonly string[], { signs, say, hint }: Kind): readonly TextProblem[] {
  const all = new Set<string>();
  const numbers = lines.flatMap((line, index) => {
    const those = line.match(signs) ?? [];
    for (const sign of those) all.add(sign);
    return those.length > 0 ? [index + 1] : [];
  });
  return numbers.length === 0
    ? []
    : [{ message: `${lineNumbers(numbers)}: ${say([...all])}`, hint }];
}

function blankName(sign: string): string {
  if (sign === '\u00a0') return 'a non-breaking space (U+00A0)';
  return `${/\p{Cf}/u.test(sign) ? 'an invisible character' : 'a non-ASCII space'} (${codePoint(sign)})`;
}

const controlName = (sign: string): string =>
  `${sign === '\0' ? 'a NUL byte' : 'a control character'} (${codePoint(sign)})`;

const withCode = (sign: string): string => `${sign} (${codePoint(sign)})`;

const codePoint = (sign: string): string =>
  `U+${(sign.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;

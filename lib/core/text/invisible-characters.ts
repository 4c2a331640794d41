/** Characters that appear as a space or as nothing, but that a parser treats as ordinary text. */
const INVISIBLE = /[\0\p{Zl}\p{Zp}\u{ad}\u{200b}-\u{200f}\u{2060}\u{feff}]|(?! )\p{Zs}/gu;

const NAMES: Readonly<Record<string, string>> = {
  '0000': 'a NUL',
  '00A0': 'a no-break space',
  '00AD': 'a soft hyphen',
  '200B': 'a zero-width space',
  '202F': 'a narrow no-break space',
  '3000': 'an ideographic space',
  FEFF: 'a byte-order mark',
};

/** A character that is invisible or resembles a space. Line and column count from 1. */
export interface InvisibleCharacter {
  readonly line: number;
  readonly column: number;
  readonly character: string;
  /** `a no-break space (U+00A0)`. */
  readonly what: string;
}

/** Finds all such characters, in order. */
export const invisibleCharacters = (text: string): readonly InvisibleCharacter[] =>
  text.split('\n').flatMap((content, index) =>
    [...content.matchAll(INVISIBLE)].map(({ 0: sign, index: at }) => ({
      line: index + 1,
      column: at + 1,
      character: sign,
      what: `${NAMES[codeOf(sign)] ?? 'an invisible character'} (U+${codeOf(sign)})`,
    })),
  );

/** Makes such characters visible: `1<U+00A0>s`. */
export const revealInvisible = (text: string): string =>
  text.replaceAll(INVISIBLE, (sign) => `<U+${codeOf(sign)}>`);

const codeOf = (sign: string): string =>
  (sign.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');

/**
 * The numbers of lines, from 1, with a non-breaking space before a key, after it, or after its
 * separator. Editors show no difference, but parsers read it as a letter.
 */
export const nonBreakingSpaceLines = (text: string): readonly number[] =>
  text
    .split('\n')
    .flatMap((line, index) =>
      /^[ \t]*(?:- )?(?:[\w.-]+[ \t]*[=:]?[ \t]*)?[\u00a0\u2007\u202f]/.test(line)
        ? [index + 1]
        : [],
    );

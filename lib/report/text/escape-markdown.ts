/** An invisible character. After `@` or `#` it prevents a mention or a link to an issue. */
const WORD_JOINER = '\u2060';

/**
 * Escapes text for the Markdown of GitHub and GitLab. The result is one line without markup, HTML,
 * mentions or links.
 */
export const escapeMarkdown = (text: string): string =>
  text
    .replaceAll(/\p{Cc}+/gu, ' ')
    .replaceAll(/[\\`*_{}[\]<>#|~&]/g, '\\$&')
    .replaceAll(/[@#](?=\w)/g, `$&${WORD_JOINER}`)
    .replaceAll(/(https?|www)(?=[:.])/gi, `$1${WORD_JOINER}`)
    .trim();

/** A code block whose fence is longer than any run of backticks in the code. */
export function fenced(code: string, language = ''): string {
  const longest = Math.max(2, ...(code.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(longest + 1);
  return `${fence}${language}\n${code}\n${fence}`;
}

/**
 * Quotes a string, if needed, so that a shell reads it as one word. The result is an input of a scenario's digest, so a
 * library that quotes in another style would restart trends.
 */
export const shellQuote = (word: string): string =>
  /^[\w./@:=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

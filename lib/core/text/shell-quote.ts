/** Quotes a string, if needed, so that a shell reads it as one word. */
export const shellQuote = (word: string): string =>
  /^[\w./@:=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

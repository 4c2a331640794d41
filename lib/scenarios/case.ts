/** Converts a name in suites to its form in files: `nothingLost` becomes `nothing-lost`. */
export const inFiles = (name: string): string =>
  name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** The inverse of `inFiles`. */
export const inSuites = (word: string): string =>
  word.replaceAll(/-[a-z0-9]/g, (dashed) => dashed.slice(1).toUpperCase());

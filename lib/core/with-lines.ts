import type { Place, Texts } from './found-setting.ts';

/** Changes the given lines of the files, each once. A line may become several. */
export const withLines = (
  texts: Texts,
  places: readonly Place[],
  change: (line: string) => string,
): Texts =>
  new Map(
    [...texts].map(([name, text]) => {
      const meant = new Set(places.filter(({ file }) => file === name).map(({ line }) => line));
      const lines = text
        .split('\n')
        .map((one, index) => (meant.has(index + 1) ? change(one) : one));
      return [name, lines.join('\n')];
    }),
  );

/**
 * Inserts a line below a location, with the same indentation. Without a location, the files are
 * unchanged.
 */
export const withLineBelow = (texts: Texts, place: Place | undefined, text: string): Texts =>
  withLines(texts, place ? [place] : [], (line) => `${line}\n${/^\s*/.exec(line)?.[0]}${text}`);

import type { Place, Texts } from './found-setting.ts';

/** The files with some lines changed, each once; a line may become several. */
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

/** The files with one more line below a place, indented as that is; as they were without a place. */
export const withLineBelow = (texts: Texts, place: Place | undefined, text: string): Texts =>
  withLines(texts, place ? [place] : [], (line) => `${line}\n${/^\s*/.exec(line)?.[0]}${text}`);

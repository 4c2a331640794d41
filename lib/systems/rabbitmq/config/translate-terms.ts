import type { FileKind, TranslatedFile } from '../../../core/product/file-kind.ts';
import { LEFT_OUT, readTerms } from './parse.ts';

/** Whether a text consists of Erlang terms, not of key = value lines. */
export const isTerms = (text: string): boolean => /^(\s|%.*\n)*\[/.test(text);

/**
 * Removes host-specific settings from a file of Erlang terms. A key = value file is not changed.
 */
export function translateTerms(text: string, owned: FileKind['owned']): TranslatedFile {
  const hostSpecific = (isTerms(text) ? readTerms('', text, () => undefined) : []).flatMap(
    (term) => {
      const found = owned(term);
      return found === undefined ? [] : [{ ...term, ...found }];
    },
  );
  let left = text;
  // Replace each pair with a placeholder pair, so that the commas around it stay valid.
  for (const { from, to } of hostSpecific.toReversed()) {
    const lines = left.slice(from, to).replaceAll(/[^\n]/g, '');
    left = `${left.slice(0, from)}{${LEFT_OUT}, true}${lines}${left.slice(to)}`;
  }
  return {
    text: left,
    changed: hostSpecific.map(({ line, key, value }) => ({ line, key, value })),
    missing: [],
  };
}

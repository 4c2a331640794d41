import type { TranslatedFile } from '../../../core/product/file-kind.ts';
import { definitionExpander } from './definitions.ts';
import { withoutMisspelt } from './misspelled-blocks.ts';
import { readKeepalived } from './parse.ts';
import { withoutRepeatedText } from './repeated-blocks.ts';

/** Translates a text as keepalived interprets it, and reports the original line numbers. */
export function translatePreprocessed(
  text: string,
  translate: (text: string) => TranslatedFile,
): TranslatedFile {
  const lines = definitionExpander()(text);
  const plain = withoutRepeatedText(lines.map((one) => one.text));
  // If a } is missing, blocks are misplaced rather than misspelled.
  const { notUnderstood } = readKeepalived(new Map([['keepalived.conf', plain]]));
  const made = translate(notUnderstood.length > 0 ? plain : withoutMisspelt(plain));
  const asGiven = <T extends { readonly line: number }>(one: T): T => ({
    ...one,
    line: lines[one.line - 1]?.line ?? one.line,
  });
  return { ...made, changed: made.changed.map(asGiven), missing: made.missing.map(asGiven) };
}

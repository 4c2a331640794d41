import type { FileKind } from '../../core/product/file-kind.ts';
import type { ConfigTexts, ParsedSetting } from '../../core/product/parsed-setting.ts';

/** A crm statement can span several lines, and is reported with the number of its first line. */
const LINES_OF_STATEMENT = 6;

/** A word with a digit in it: `5`, `PT30S`, `0.5`, `-10`. */
const VALUE = /[^\s=:;,"'<>/\\]*\d[^\s=:;,"'<>/\\]*/g;

/**
 * Returns the files with a new value for one setting and all other text unchanged; undefined if
 * that is not possible. This function knows no file syntax. It replaces one word of the line after
 * another, until the product's parser reports that this setting, and no other, has changed.
 */
export function withValue(
  texts: ConfigTexts,
  { read }: Pick<FileKind, 'read'>,
  setting: ParsedSetting,
  value: string,
): ConfigTexts | undefined {
  const { file, line, name, section } = setting;
  const lines = texts.get(file)?.split('\n') ?? [];
  const before = read(texts);
  const isWanted = (changed: ConfigTexts): boolean => {
    const { settings, notUnderstood } = read(changed);
    const differ = settings.filter(
      (one, index) => JSON.stringify(one) !== JSON.stringify(before.settings[index]),
    );
    return (
      settings.length === before.settings.length &&
      notUnderstood.length === before.notUnderstood.length &&
      differ.some((one) => one.section === section) &&
      differ.every((one) => one.name === name)
    );
  };
  return lines
    .slice(line - 1, line - 1 + LINES_OF_STATEMENT)
    .flatMap((text, offset) =>
      [...text.matchAll(VALUE)].toReversed().map(({ 0: word, index }) => {
        const changed = text.slice(0, index) + value + text.slice(index + word.length);
        return new Map(texts).set(file, lines.with(line - 1 + offset, changed).join('\n'));
      }),
    )
    .find(isWanted);
}

import type { FileKind } from '../core/file-kind.ts';
import type { FoundSetting, Texts } from '../core/found-setting.ts';

/** A statement of crm goes on over some lines, and has the number of its first. */
const LINES_OF_STATEMENT = 6;

/** A word with a digit in it: `5`, `PT30S`, `0.5`, `-10`. */
const VALUE = /[^\s=:;,"'<>/\\]*\d[^\s=:;,"'<>/\\]*/g;

/**
 * The files with another value for one setting, and everything else as it was written; undefined where that can't be
 * done. No grammar is known here: words of its line are tried until the product's reader finds this setting changed,
 * and no other.
 */
export function withValue(
  texts: Texts,
  { read }: Pick<FileKind, 'read'>,
  setting: FoundSetting,
  value: string,
): Texts | undefined {
  const { file, line, name, section } = setting;
  const lines = texts.get(file)?.split('\n') ?? [];
  const before = read(texts);
  const isWanted = (changed: Texts): boolean => {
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

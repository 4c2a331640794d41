import { type Translation, translationWords } from '../../../configuration/apply/translate.ts';

/**
 * Host-specific settings for a terminal: one line for each translated setting, and one line per
 * file for the settings that the harness supplies.
 */
export function hostSpecificLines(translations: readonly Translation[]): readonly string[] {
  const files = Map.groupBy(translations, ({ where }) => where.replace(/ line \d+$/, ''));
  return [...files].flatMap(([file, own]) => {
    const left = new Set(own.flatMap((one) => (isLeft(one) ? one.setting : [])));
    return [
      ...own.filter((one) => !isLeft(one)).map(translationWords),
      ...(left.size === 0 ? [] : [`${file}: ${[...left].join(', ')} -> left to the harness`]),
    ];
  });
}

/** A masked secret has the same text before and after. */
const isLeft = ({ said, becomes = said }: Translation): boolean => becomes === said;

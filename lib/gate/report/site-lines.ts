import { type Translation, translationWords } from '../../configuration/translate.ts';

/** For a terminal: a line for what becomes something else, and one a file for all that is left to the harness. */
export function siteLines(translations: readonly Translation[]): readonly string[] {
  const files = Map.groupBy(translations, ({ where }) => where.replace(/ line \d+$/, ''));
  return [...files].flatMap(([file, own]) => {
    const left = new Set(own.flatMap((one) => (isLeft(one) ? one.setting : [])));
    return [
      ...own.filter((one) => !isLeft(one)).map(translationWords),
      ...(left.size === 0 ? [] : [`${file}: ${[...left].join(', ')} -> left to the harness`]),
    ];
  });
}

/** A secret looks the same before and after. */
const isLeft = ({ said, becomes = said }: Translation): boolean => becomes === said;

import { MASK, withoutSecrets } from '../../../../core/text/secrets.ts';

/**
 * Masks the secrets of configuration files in what a checker printed. A checker quotes single words without the name of
 * their setting, so each word that is masked in the files is masked here too.
 */
export function withoutSecretsOf(
  texts: readonly string[],
  errors: readonly string[],
): readonly string[] {
  if (errors.length === 0) return errors;
  const secrets = new Set(texts.flatMap((text) => text.split('\n')).flatMap(secretWords));
  const mask = (word: string): string => (secrets.has(word.toLowerCase()) ? MASK : word);
  return errors.map((error) => withoutSecrets(error.replaceAll(WORD, mask)).text);
}

const WORD = /[^\s"'`=:,;@<>()[\]{}\\]+/g;

/** A password may have lost its quotes: the words after it are masked too. */
function secretWords(line: string): readonly string[] {
  const { text, found } = withoutSecrets(line);
  if (found.length === 0) return [];
  const words = line.toLowerCase().match(WORD) ?? [];
  const left = text.toLowerCase().match(WORD) ?? [];
  const first = words.findIndex((word, index) => word !== left[index]);
  return first === -1 ? [] : words.slice(first);
}

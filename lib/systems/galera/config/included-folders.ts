import type { ConfigTexts } from '../../../core/product/parsed-setting.ts';

/**
 * The name prefix for files from an included folder. It sorts them after the file that includes
 * them.
 */
export const folderPrefix = (folder: string): string => `zz-${folder}-`;

/**
 * The position of a file's folder among the `!includedir` lines. The order matters: Debian reads
 * conf.d before mariadb.conf.d, and MariaDB's own image reads it after.
 */
export function folderOrder(name: string, texts: ConfigTexts): number {
  const folders = known.get(texts) ?? includedIn(texts);
  known.set(texts, folders);
  return folders.findLastIndex((folder) => name.startsWith(folderPrefix(folder)));
}

/** A cache, because the position is looked up for each of many files. */
const known = new WeakMap<ConfigTexts, readonly string[]>();

const includedIn = (texts: ConfigTexts): readonly string[] =>
  [...texts]
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .flatMap(([, text]) => [...text.matchAll(/^\s*!\s*includedir\s+\S*?([^/\s]+)\/*\s*$/gm)])
    .map(([, folder = '']) => folder);

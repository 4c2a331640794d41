import { basename, matchesGlob } from 'node:path';
import { foldersAbove } from './paths.ts';

/** Whether a pattern matches a file: by its path, a glob, a parent folder, or the end of its path. */
export function namesFile(pattern: string, file: string): boolean {
  const glob = pattern.replace(/^\.?\/|\/$/g, '');
  if (file === glob || file === pattern) return true;
  // Matching a glob is slow, and a project may have thousands of files.
  const isSimple = /^[\w.*-]+$/.test(glob);
  if (glob === '' || (isSimple && !glob.split('*').every((part) => file.includes(part))))
    return false;
  // `**` matches neither `..` nor a name that starts with a dot.
  const paths = [file, file.replace(/^(\.\.\/)+/, '')];
  return [...paths, ...(pattern.includes('/') ? foldersAbove(paths) : [])].some(
    (path) => matchesGlob(path, glob) || matchesGlob(path, `**/${glob}`),
  );
}

/** Matches a glob against a text that is no path, so a wildcard also matches a slash, a leading dot or an empty text. */
export function matchesText(text: string, glob: string): boolean {
  const asName = (one: string): string => `_${one.replaceAll('/', '\u2215')}`;
  return matchesGlob(asName(text), asName(glob));
}

/**
 * The patterns of documentation and editor settings. They include no folder, because `docs` may
 * also hold a template or a script.
 */
export const DOCUMENTATION: readonly string[] =
  `*.md *.mdx *.markdown *.rst *.adoc *.pdf *.png *.jpg *.jpeg *.gif *.svg *.drawio README README.txt LICENSE* LICENCE*
  CHANGELOG CHANGELOG.txt COPYING NOTICE AUTHORS CONTRIBUTORS CODEOWNERS .gitignore .editorconfig`.split(
    /\s+/,
  );

/** Decides by the file's name alone, so it also matches in a hidden folder such as `.github`. */
export const isDocumentation = (file: string): boolean =>
  DOCUMENTATION.some((pattern) => namesFile(pattern, basename(file)));

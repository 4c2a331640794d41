import { basename } from 'node:path';
import { namesFile } from './names-file.ts';

/**
 * The files that are for people, or for their editors. A folder is not among them, because `docs` may also hold a
 * template or a script.
 */
export const DOCUMENTATION: readonly string[] =
  `*.md *.mdx *.markdown *.rst *.adoc *.pdf *.png *.jpg *.jpeg *.gif *.svg *.drawio README README.txt LICENSE* LICENCE*
  CHANGELOG CHANGELOG.txt COPYING NOTICE AUTHORS CONTRIBUTORS CODEOWNERS .gitignore .editorconfig`.split(
    /\s+/,
  );

/** By its name alone, so also in a hidden folder such as `.github`. */
export const isDocumentation = (file: string): boolean =>
  DOCUMENTATION.some((pattern) => namesFile(pattern, basename(file)));

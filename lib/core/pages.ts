import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from './package-folder.ts';

/** Names the package's folder on the user's host, while a copy of Blackstart runs beside Docker. */
export const USERS_PACKAGE = 'BLACKSTART_USERS_PACKAGE';

/**
 * Matches a page, a schema or a folder of samples that a message cites. It does not match within a
 * longer path or a URL.
 */
export const CITED =
  /(?<![\w./\\=-])(?:docs\/(?:[\w/-]+\.(?:md|schema\.json)|ci)|fixtures\/(?:mutations)?)(?![\w/$-]|\.\w)/g;

/** The full path of a page such as `docs/guides/compose.md`, wherever Blackstart is installed. */
const pagePath = (page: string): string =>
  join(process.env[USERS_PACKAGE] ?? packageFolder, page).replaceAll('\\', '/');

/**
 * Replaces each page that a text cites by its full path, unless the command runs in Blackstart's
 * own folder. `except` recognises a user's file that has the same name as a page.
 */
export function withPagePaths(
  text: string,
  { except }: { readonly except?: (path: string) => boolean } = {},
): string {
  return text.replaceAll(CITED, (page) =>
    process.cwd() === packageFolder || !existsSync(join(packageFolder, page)) || except?.(page)
      ? page
      : pagePath(page),
  );
}

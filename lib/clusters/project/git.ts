// Queries git. Outside a repository, nothing is tracked, ignored or committed.
import { join, relative } from 'node:path';
import { runProgramSync } from '../../core/run-program.ts';
import { isWithin } from '../../core/user-files/paths.ts';

interface GitOptions {
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string;
}

/** The output of git; undefined if it fails. */
export function git(
  folder: string,
  words: readonly string[],
  { env = {}, input = '' }: GitOptions = {},
): string | undefined {
  const { exitCode, stdout } = runProgramSync('git', ['-C', folder, ...words], {
    env,
    input,
    stripFinalNewline: false,
  });
  return exitCode === 0 ? stdout : undefined;
}

/** The paths that git prints with `-z`. */
export const gitPaths = (...question: Parameters<typeof git>): readonly string[] =>
  (git(...question) ?? '').split('\0').filter((path) => path !== '');

/** The real path of the top of the work tree. Undefined outside a repository. */
export const topOf = (folder: string): string | undefined =>
  git(folder, ['rev-parse', '--show-toplevel'])?.trim();

/**
 * Those of these real paths that git stores through a filter, such as that of git-crypt.
 *
 * @param tree the work tree whose attributes apply, if it is not `top`
 */
export function filteredAmong(
  paths: readonly string[],
  top: string,
  tree = top,
): readonly string[] {
  const input = paths
    .flatMap((path) => (isWithin(path, tree) ? `${relative(tree, path)}\0` : []))
    .join('');
  const answer = git(top, ['--work-tree', tree, 'check-attr', '-z', '--stdin', 'filter'], {
    input,
  });
  return [...(answer ?? '').matchAll(/([^\0]*)\0filter\0([^\0]*)\0/g)].flatMap(
    ([, name = '', filter = '']) =>
      ['unspecified', 'unset'].includes(filter) ? [] : join(tree, name),
  );
}

/** Undefined if the revision is no commit. */
export const commitOf = (folder: string, revision: string): string | undefined =>
  git(folder, [
    'rev-parse',
    '--verify',
    '--quiet',
    '--end-of-options',
    `${revision}^{commit}`,
  ])?.trim();

/** The commit of a work tree, with `-dirty` if a tracked file has changes. Undefined outside a repository. */
export function checkedOutIn(folder: string): string | undefined {
  const commit = commitOf(folder, 'HEAD');
  if (commit === undefined) return undefined;
  const changes = git(folder, ['--no-optional-locks', 'status', '--porcelain', '-uno']);
  return changes === '' ? commit : `${commit}-dirty`;
}

import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Ignore } from '@balena/dockerignore';
import { textAt } from './referred-files.ts';

/** What a build does not get of its context. */
export interface IgnoreRules {
  /** Takes a path relative to the context. */
  readonly ignores: (path: string) => boolean;
  /** If so, the build may get files from an ignored folder. */
  readonly hasExceptions: boolean;
}

/** Reads the .dockerignore of a Dockerfile, or else that of the context. */
export function ignoreRulesOf(context: string, dockerfile?: string): IgnoreRules {
  const text =
    (dockerfile && textAt(`${dockerfile}.dockerignore`)) || textAt(join(context, '.dockerignore'));
  const create: (options: { ignorecase: boolean }) => Ignore = createRequire(import.meta.url)(
    '@balena/dockerignore',
  );
  const matcher = create({ ignorecase: false }).add(forMatcher(text));
  return {
    hasExceptions: /^\s*!/m.test(text),
    ignores: (path) => {
      try {
        return path !== '' && matcher.ignores(path);
      } catch {
        // The build reports a malformed pattern.
        return false;
      }
    },
  };
}

/**
 * The matcher follows Docker 19.03. It would read `c++` as a regular expression, and would not
 * read `**.log` as a suffix. It also keeps a byte-order mark before a comment.
 */
const forMatcher = (text: string): string =>
  text
    .replace(/^\u{feff}/u, '')
    .replaceAll(/(?<!\\)[+(){}|]/g, '\\$&')
    .replaceAll(/^!?\*\*(?=[^\s/*?[]+\s*$)/gm, '$&/*');

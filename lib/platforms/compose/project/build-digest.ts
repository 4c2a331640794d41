import { isAbsolute, posix } from 'node:path';
import { digest } from '../../../core/text/digest.ts';
import { filesBelow, filesDigest, type InputFile } from '../../../core/user-files/digests.ts';
import { dockerfileOf, dockerfilePath } from './builds.ts';
import { type IgnoreRules, ignoreRulesOf } from './dockerignore.ts';
import { type ComposeService, unescaped } from './project.ts';

type Build = NonNullable<ComposeService['build']>;

/**
 * A digest of a Dockerfile, and of the files that it takes from its contexts. The image's id cannot identify it, because
 * each host builds another one from the same files.
 *
 * @param alsoTaken sources in the context that the Dockerfile does not name
 */
export function buildDigest(build: Build, alsoTaken: readonly string[] = []): string {
  const context = unescaped(build.context);
  const { text = '', sources = [] } = dockerfileOf(build) ?? {};
  const more = new Map(
    Object.entries(build.additional_contexts ?? {}).map(([name, place]) => [
      name,
      unescaped(place),
    ]),
  );
  const rules = ignoreRulesOf(context, dockerfilePath(build));
  const taken = isAbsolute(context)
    ? [...sources, ...alsoTaken].map((one) => matching(context, one, rules))
    : [];
  const others = [...more].map(([name, place]) => [
    name,
    isAbsolute(place) ? filesDigest(matching(place, '.', ignoreRulesOf(place))) : place,
  ]);
  return digest([text, build.args, build['target'], taken.map(filesDigest), others]);
}

/** A variable in a path may have any value, so it matches too much rather than too little. */
const WILDCARD = /(\$\{[^}]*\}|\$\w+|\*\*\/?|\*|\?|\[[!^]?(?:0-9|a-z|A-Z|[\w.])+\])/;

/** The files of a context that a source of `COPY` names, and that .dockerignore lets through. */
function matching(context: string, source: string, { ignores }: IgnoreRules): readonly InputFile[] {
  const [start = '', wildcard] = cleaned(source).split(WILDCARD);
  const below =
    wildcard === undefined ? start : start.slice(0, Math.max(0, start.lastIndexOf('/')));
  const wanted = patternOf(source);
  return filesBelow(context, below).filter(([name]) => wanted.test(name) && !ignores(name));
}

const cleaned = (path: string): string => posix.join('/', path).replaceAll(/^\/|\/$/g, '');

/** Matches the paths that a source of `COPY` names, and all below them. Unlike a shell's, `*` matches a leading dot. */
function patternOf(path: string): RegExp {
  const parts = cleaned(path)
    .split(WILDCARD)
    .map((part, index) => {
      if (index % 2 === 0) return RegExp.escape(part);
      if (part.startsWith('[')) return part.replace(/^\[!/, '[^');
      return { '**/': '(.*/)?', '*': '[^/]*', '?': '[^/]' }[part] ?? '.*';
    });
  return new RegExp(cleaned(path) === '' ? '' : `^${parts.join('')}(/|$)`);
}

import { existsSync, readFileSync } from 'node:fs';
import { isAbsolute, posix, resolve } from 'node:path';
import { type ComposeService, unescaped } from '../../compose/project.ts';
import { digest } from '../../runner/recording/setup-versions.ts';
import { filesBelow, filesDigest, type InputFile } from './files.ts';

type Build = NonNullable<ComposeService['build']>;

/** What an image is built from. Its id cannot identify it, because each host builds another one from the same files. */
export interface BuildInputs {
  /** A digest of its Dockerfile, and of the files that this takes from its contexts. */
  readonly files: string;
  /** The images that it starts from, or copies from. */
  readonly bases: readonly string[];
}

export function buildInputs(build: Build): BuildInputs {
  const context = unescaped(build.context);
  const path = resolve(context, unescaped(build.dockerfile ?? 'Dockerfile'));
  const inline = build['dockerfile_inline'];
  const text = typeof inline === 'string' ? unescaped(inline) : textAt(path);
  const more = stringsOf(build['additional_contexts']);
  const { sources, images } = readDockerfile(text, stringsOf(build['args']));
  const ignored = textAt(`${path}.dockerignore`) || textAt(resolve(context, '.dockerignore'));
  const taken = isAbsolute(context) ? sources.map((one) => matching(context, one, ignored)) : [];
  const others = [...more].map(([name, place]) => [
    name,
    isAbsolute(place) ? filesDigest(matching(place, '.', textAt(`${place}/.dockerignore`))) : place,
  ]);
  return {
    files: digest([text, taken.map(filesDigest), others]),
    bases: [
      ...images.filter((name) => !more.has(name)),
      ...[...more.values()].flatMap((place) => /^docker-image:\/\/(.+)/.exec(place)?.[1] ?? []),
    ],
  };
}

const textAt = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '');

const stringsOf = (map: unknown): ReadonlyMap<string, string> =>
  new Map(
    Object.entries(Object(map)).flatMap(([name, value]) =>
      typeof value === 'string' ? [[name, unescaped(value)] as const] : [],
    ),
  );

/** The paths that a Dockerfile takes from its context, and the images that it names. Other files are no inputs. */
function readDockerfile(
  text: string,
  given: ReadonlyMap<string, string>,
): { readonly sources: readonly string[]; readonly images: readonly string[] } {
  const values = new Map<string, string>();
  const expanded = (word: string): string =>
    word.replaceAll(
      /\$(?:(\w+)|\{(\w+)(?::?-([^}]*))?\})/g,
      (_, plain, braced, fallback = '') => values.get(plain ?? braced) || fallback,
    );
  const stages = new Set(['scratch']);
  const [sources, images] = [new Set<string>(), new Set<string>()];
  const use = (name: string): void => {
    if (!stages.has(name.toLowerCase()) && !/^\d*$/.test(name)) images.add(name);
  };
  const lines = text.replaceAll(/^[ \t]*#.*\n?/gm, '').replaceAll(/\\[ \t]*\r?\n/g, '');
  for (const [, instruction = '', rest = ''] of lines.matchAll(INSTRUCTION)) {
    const all = rest.match(/(?:"[^"]*"|[^\s"])+/g) ?? [];
    const flags = all.filter((word) => word.startsWith('--'));
    const words = all
      .filter((word) => !flags.includes(word))
      .flatMap((word) => word.replaceAll(/^\[(?="|$)|(?<="|^)[\],]$/g, '').split(/(?<="),(?=")/))
      .map((word) => word.replaceAll(/["']/g, ''))
      .filter((word) => word !== '');
    const kind = instruction.toUpperCase();
    if (kind === 'ARG') {
      for (const [name = '', value = ''] of words.map((word) => word.split(/=(.*)/)))
        values.set(name, given.get(name) ?? (expanded(value) || values.get(name)) ?? '');
    } else if (kind === 'FROM') {
      use(expanded(words[0] ?? ''));
      stages.add(words[2]?.toLowerCase() ?? '');
    } else if (kind === 'RUN') {
      for (const mount of flags.filter((flag) => /^--mount=(?!.*type=(?!bind))/.test(flag))) {
        const from = /\bfrom=([^,]+)/.exec(mount)?.[1];
        if (from === undefined) sources.add(/\b(?:source|src)=([^,]+)/.exec(mount)?.[1] ?? '.');
        else use(expanded(from));
      }
    } else {
      const from = flags.find((flag) => flag.startsWith('--from='))?.slice('--from='.length);
      if (from === undefined) for (const source of words.slice(0, -1)) sources.add(source);
      else use(expanded(from));
    }
  }
  return { sources: [...sources], images: [...images] };
}

const INSTRUCTION = /^[ \t]*(ARG|FROM|RUN|COPY|ADD)[ \t]+(.*)/gim;

/** A variable in a path may have any value, so it matches too much rather than too little. */
const WILDCARD = /(\$\{[^}]*\}|\$\w+|\*\*\/?|\*|\?|\[[!^]?(?:0-9|a-z|A-Z|[\w.])+\])/;

/** The files of a context that a source of `COPY` names, and that .dockerignore lets through. */
function matching(context: string, source: string, ignored: string): readonly InputFile[] {
  const [start = '', wildcard] = cleaned(source).split(WILDCARD);
  const below =
    wildcard === undefined ? start : start.slice(0, Math.max(0, start.lastIndexOf('/')));
  const wanted = patternOf(source);
  const rules = ignored
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => ({ isSent: line.startsWith('!'), pattern: patternOf(line.replace(/^!/, '')) }));
  const isSent = (name: string): boolean =>
    rules.findLast(({ pattern }) => pattern.test(name))?.isSent ?? true;
  return filesBelow(context, below).filter(([name]) => wanted.test(name) && isSent(name));
}

const cleaned = (path: string): string => posix.join('/', path).replaceAll(/^\/|\/$/g, '');

/** Matches the paths that a pattern of Docker names, and all below them. Unlike a shell's, `*` matches a leading dot. */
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

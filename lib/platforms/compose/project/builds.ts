import { createHash } from 'node:crypto';
import { type Dirent, globSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { isAbsolute, join, posix, relative, resolve } from 'node:path';
import type { Ignore } from '@balena/dockerignore';
import { digest } from '../../../core/text/digest.ts';
import { filesBelow, filesDigest, type InputFile } from '../../../core/user-files/digests.ts';
import { fullName } from '../../../model/cluster/image-name.ts';
import { type DockerfileInputs, inputsOfDockerfile } from '../../docker/images/dockerfile.ts';
import type { ComposePlan } from './plan.ts';
import { type ComposeService, imageUsersOf, type Project, unescaped } from './project.ts';
import { withAllProfiles } from './resolve.ts';
import { textAt } from './source-files.ts';

type BuildSettings = NonNullable<ComposeService['build']>;

/** One image that a run builds. */
export interface Build {
  /** The service that has the `build` section. */
  readonly name: string;
  /** `wanted` is that section as the project has it. `build` is the section that Compose gets. */
  readonly wanted: BuildSettings;
  readonly build: BuildSettings;
  readonly platform: string | undefined;
  readonly tag: string;
  /** The builds that it starts from. */
  readonly parents: readonly Build[];
  /** The length of the longest chain of the project's images that it starts from. */
  readonly depth: number;
  /** Its Dockerfile with our tags, if that names an image of the project. */
  readonly dockerfile: string | undefined;
  /** The images that it needs, and that the project does not build. */
  readonly foreign: readonly string[];
}

export interface Builds {
  /** By depth. */
  readonly builds: readonly Build[];
  /** By service, also for services that use an image that another one builds. */
  readonly tags: ReadonlyMap<string, string>;
  readonly secrets: Project['secrets'];
}

const IMAGE_CONTEXT = 'docker-image://';

/**
 * The builds of a project. Wherever it names an image that one of its services builds, it gets that
 * build, and not the image that this host has under the name. That service may be in any profile.
 */
export function buildsOf(plan: Pick<ComposePlan, 'source' | 'project'>): Builds {
  const { project } = plan;
  const whole = withAllProfiles(plan.source) ?? project;
  const services = { ...whole.services, ...project.services };
  const builders = [...Object.keys(project.services), ...Object.keys(services)];
  const planned = new Map<string, Build>();
  /** `users` are the builds that wait for this one. A service may start from the image that it replaces. */
  const buildOf = (name: string, users: readonly string[]): Build | undefined => {
    const { build: wanted, platform } = services[name] ?? {};
    if (wanted === undefined || users.includes(name)) return undefined;
    const known = planned.get(name);
    if (known !== undefined) return known;
    const chain = [...users, name];
    const contexts = Object.entries(wanted.additional_contexts ?? {});
    const inputs = dockerfileOf(wanted);
    const named = (inputs?.images ?? []).filter((one) => !contexts.some(([key]) => key === one));
    const images = [...named, ...contexts.flatMap(([, one]) => after(IMAGE_CONTEXT, one) ?? [])];
    const own = new Map(images.map((image) => [image, buildNamed(image, chain)]));
    const parents = [
      ...own.values(),
      ...contexts.map(([, one]) => buildOf(after('service:', one) ?? '', chain)),
    ].filter((one) => one !== undefined);
    const build = {
      ...forRun(wanted),
      // No registry has our tags.
      ...(parents.length > 0 && { pull: false }),
      ...(contexts.length > 0 && {
        additional_contexts: Object.fromEntries(
          contexts.map(([key, one]) => {
            const parent = own.get(after(IMAGE_CONTEXT, one) ?? '');
            return [key, parent === undefined ? one : `${IMAGE_CONTEXT}${parent.tag}`];
          }),
        ),
      }),
    };
    const digest = createHash('sha256')
      .update(JSON.stringify([build, platform, ...parents.map(({ tag }) => tag)]))
      .digest('hex');
    const made: Build = {
      name,
      wanted,
      build,
      platform,
      tag: `blackstart-build:${digest.slice(0, 12)}`,
      parents,
      depth: Math.max(0, ...parents.map(({ depth }) => depth + 1)),
      dockerfile: named.some((image) => own.get(image) !== undefined)
        ? inputs?.withImages((image) => own.get(image)?.tag)
        : undefined,
      foreign: images.filter((image) => own.get(image) === undefined),
    };
    planned.set(name, made);
    return made;
  };
  const buildNamed = (image: string, users: readonly string[]): Build | undefined => {
    const isBuilder = (name: string) =>
      namesOfBuild(name, services[name], project).includes(fullName(image));
    const name = builders.find(isBuilder);
    return name === undefined || users.some(isBuilder) ? undefined : buildOf(name, users);
  };
  const tags = new Map(
    imageUsersOf(project).flatMap(([name, { image = '' }]) => {
      const own = buildOf(name, []) ?? buildNamed(unescaped(image), []);
      return own === undefined ? [] : [[name, own.tag] as const];
    }),
  );
  return {
    builds: [...planned.values()].toSorted((one, other) => one.depth - other.depth),
    tags,
    secrets: { ...whole.secrets, ...project.secrets },
  };
}

/** Without the settings that would tag the user's images, or write to a registry. */
export const forRun = ({ tags: _, cache_to: __, ...build }: BuildSettings): BuildSettings => build;

const after = (start: string, text: string): string | undefined =>
  text.startsWith(start) ? text.slice(start.length) : undefined;

/** The names that `docker compose build` gives the image of a service. */
const namesOfBuild = (
  name: string,
  { build, image }: ComposeService = {},
  project: Project,
): readonly string[] =>
  build === undefined
    ? []
    : [image ?? `${project.name}-${name}`, ...(build.tags ?? [])].map(fullName);

export const dockerfilePath = ({ context, dockerfile = 'Dockerfile' }: BuildSettings): string =>
  resolve(unescaped(context), unescaped(dockerfile));

/** Undefined for a remote context, and for a missing file, which the build reports. */
export function dockerfileOf(build: BuildSettings): DockerfileInputs | undefined {
  const { dockerfile_inline: inline, args = {} } = build;
  const text = inline === undefined ? textAt(dockerfilePath(build)) : unescaped(inline);
  const given = Object.entries(args).flatMap(([name, value]) =>
    value === null ? [] : [[name, unescaped(value)] as const],
  );
  return text === '' ? undefined : inputsOfDockerfile(text, new Map(given));
}

/** The files and folders of this host that a build reads. */
export function pathsOfBuild(build: BuildSettings): readonly string[] {
  const context = unescaped(build.context);
  if (!isAbsolute(context)) return [];
  const sources = dockerfileOf(build)?.sources ?? ['.'];
  const rules = ignoreRulesOf(context, dockerfilePath(build));
  return [
    ...(build.dockerfile_inline === undefined ? [dockerfilePath(build)] : []),
    ...sources
      .map((one) => (one.includes('$') ? '.' : one))
      .flatMap((one) => (/[*?[]/.test(one) ? globSync(`./${one}`, { cwd: context }) : one))
      .flatMap((one) => withoutIgnored(resolve(join(context, one)), context, rules)),
    ...Object.values(build.additional_contexts ?? {})
      .filter(isAbsolute)
      .map(unescaped),
  ];
}

/** A source, or those of its parts that .dockerignore lets through. */
function withoutIgnored(source: string, context: string, rules: IgnoreRules): readonly string[] {
  const visit = (path: string, isFolder: boolean): readonly string[] => {
    const isIgnored = rules.ignores(relative(context, path));
    if (isIgnored && !rules.hasExceptions) return [];
    const entries = isFolder ? entriesIn(path) : [];
    if (entries.length === 0) return isIgnored ? [] : [path];
    const parts = entries.flatMap((entry) => visit(join(path, entry.name), entry.isDirectory()));
    return entries.every(({ name }, index) => parts[index] === join(path, name)) ? [path] : parts;
  };
  return visit(source, true);
}

/** Empty for a file, and for a folder that this user may not read. */
function entriesIn(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}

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
  return { hasExceptions: /^\s*!/m.test(text), ignores: matcherOf(text) };
}

/** Tests a path against Docker's patterns, one on each line. A pattern also matches all below a folder. */
function matcherOf(patterns: string): (path: string) => boolean {
  const create: (options: { ignorecase: boolean }) => Ignore = createRequire(import.meta.url)(
    '@balena/dockerignore',
  );
  const matcher = create({ ignorecase: false }).add(forMatcher(patterns));
  return (path) => {
    try {
      return path !== '' && matcher.ignores(path);
    } catch {
      // The build reports a malformed pattern.
      return false;
    }
  };
}

/**
 * The matcher follows Docker 19.03. It would read `c++` as a regular expression, and would not
 * read `**.log` as a suffix.
 */
const forMatcher = (text: string): string =>
  text.replaceAll(/(?<!\\)[+(){}|]/g, '\\$&').replaceAll(/^!?\*\*(?=[^\s/*?[]+\s*$)/gm, '$&/*');

/**
 * A digest of a Dockerfile, and of the files that it takes from its contexts. The image's id cannot identify it, because
 * each host builds another one from the same files.
 *
 * @param alsoTaken sources in the context that the Dockerfile does not name
 */
export function buildDigest(build: BuildSettings, alsoTaken: readonly string[] = []): string {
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

/** The files of a context that a source of `COPY` names, and that .dockerignore lets through. */
function matching(context: string, source: string, { ignores }: IgnoreRules): readonly InputFile[] {
  // A variable may have any value, so it matches too much rather than too little.
  const pattern = cleaned(source).replaceAll(/\$\{[^}]*\}|\$\w+/g, '***');
  const below = pattern.replace(/\/?[^/]*[*?[].*/, '');
  const isWanted = pattern === below ? () => true : matcherOf(pattern.replace(/^[!#]/, '[$&]'));
  return filesBelow(context, below).filter(([name]) => isWanted(name) && !ignores(name));
}

const cleaned = (path: string): string => posix.join('/', path).replaceAll(/^\/|\/$/g, '');

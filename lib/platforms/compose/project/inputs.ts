import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { ComposePlan } from '../../../core/cluster/compose-plan.ts';
import { buildsOf, pathsOfBuild } from './builds.ts';
import { hostPathsOf } from './host-access.ts';
import {
  type ComposeService,
  imageUsersOf,
  type Project,
  projectOf,
  unescaped,
} from './project.ts';
import { referredFiles } from './referred-files.ts';
import { interpolated, resolveIfValid } from './resolve.ts';
import { envFilesOf, unlistedFiles } from './unlisted-files.ts';

/** Everything outside Blackstart that a project is made from. Paths are as the project names them. */
export interface Inputs {
  /** The files that Compose reads to resolve it. */
  readonly definitions: readonly string[];
  /** Those, and every other file or folder. A mounted one may not exist. */
  readonly paths: readonly string[];
  /** The images that it does not build, and its remote build contexts. */
  readonly remote: readonly string[];
}

export function inputsOf(plan: Pick<ComposePlan, 'source' | 'project' | 'afterUp'>): Inputs {
  const { source } = plan;
  const project = projectOf(plan);
  const { builds, tags, secrets } = buildsOf(plan);
  const { texts, envFiles, labelFiles } = referredFiles(
    source,
    (path) => interpolated(source, [path])[0] ?? path,
  );
  const definitions = [
    ...[...texts.keys(), ...envFiles, ...labelFiles].filter((path) => existsSync(path)),
    ...envFilesOf(source).filter((path) => existsSync(path) && hasEffect(plan)),
  ];
  const buildSecrets = builds
    .flatMap(({ build }) => build.secrets ?? [])
    .flatMap(({ source: name }) => secrets[name]?.file ?? []);
  const paths = [
    ...definitions,
    ...unlistedFiles(source),
    ...(plan.afterUp?.paths ?? []),
    ...Object.values(project.services).flatMap((service) => hostPathsOf(service, project)),
    ...builds.flatMap(({ build }) => pathsOfBuild(build)),
    ...buildSecrets.map(unescaped),
  ];
  const remote = [
    ...imageUsersOf(project).flatMap(([name, { image = '' }]) =>
      tags.has(name) ? [] : unescaped(image),
    ),
    ...builds.flatMap(({ foreign, build: { context } }) =>
      isAbsolute(context) ? foreign : [context],
    ),
  ];
  return { definitions, paths: [...new Set(paths)], remote: [...new Set(remote)] };
}

/** The files and folders that a service mounts, or that its image is built from. */
export const pathsOfService = (service: ComposeService, project: Project): readonly string[] => [
  ...hostPathsOf(service, project),
  ...(service.build === undefined ? [] : pathsOfBuild(service.build)),
];

/** Whether the files with variables matter to a project. A `.env` may be meant for another program. */
function hasEffect(plan: Pick<ComposePlan, 'source' | 'project'>): boolean {
  const project = projectOf(plan);
  return (
    Object.values({ ...project.configs, ...project.secrets }).some((one) => one.environment) ||
    !isDeepStrictEqual(resolveIfValid({ ...plan.source, envFiles: ['/dev/null'] }), project)
  );
}

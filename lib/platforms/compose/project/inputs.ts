import { existsSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { isWithin, realPlace } from '../../../core/user-files/paths.ts';
import type { Inputs } from '../../../model/deployment/versions.ts';
import { buildsOf, dockerfilePath, pathsOfBuild } from './builds.ts';
import { hostPathsOf } from './host-access.ts';
import { type ComposePlan, scriptPathsOf } from './plan.ts';
import { type ComposeService, imageUsersOf, type Project, unescaped } from './project.ts';
import { interpolated, resolveIfValid } from './resolve.ts';
import { envFilesOf, referredFiles, unlistedFiles } from './source-files.ts';
import { shellVariables } from './variables.ts';

export function inputsOf(
  plan: Pick<ComposePlan, 'source' | 'project' | 'afterUp' | 'rollout'>,
): Inputs {
  const { source } = plan;
  const { project } = plan;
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
    ...scriptPathsOf(plan),
    ...Object.values(project.services).flatMap((service) => hostPathsOf(service, project)),
    ...builds.flatMap(({ build }) => [...pathsOfBuild(build), ...ignoreFilesOf(build)]),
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
  const secretFiles = Object.values(project.secrets).map(({ file = '' }) => unescaped(file));
  return {
    definitions,
    secretFiles,
    paths: [...new Set(paths)],
    remote: [...new Set(remote)],
    fromShell: shellVariables(source, project),
  };
}

/** Docker follows a link on the way to a mount or to a build's context, but none that leads out of one. */
export function unfollowedLinks(plan: ComposePlan, links: readonly string[]): readonly string[] {
  const { project } = plan;
  const mounted = [
    ...scriptPathsOf(plan),
    ...Object.values(project.services).flatMap((service) => hostPathsOf(service, project)),
  ].map((path) => realPlace(path));
  const builds = buildsOf(plan).builds.map(({ build }) => ({
    context: unescaped(build.context),
    paths: pathsOfBuild(build),
  }));
  return links.filter(
    (link) =>
      mounted.some((folder) => isWithin(link, folder)) ||
      builds.some(
        ({ context, paths }) =>
          !isWithin(context, link) &&
          paths.some((path) => isWithin(link, path) || isWithin(path, link)),
      ),
  );
}

const ignoreFilesOf = (build: NonNullable<ComposeService['build']>): readonly string[] =>
  [`${dockerfilePath(build)}.dockerignore`, join(unescaped(build.context), '.dockerignore')].filter(
    (path) => existsSync(path),
  );

/** The files and folders that a service mounts, or that its image is built from. */
export const pathsOfService = (service: ComposeService, project: Project): readonly string[] => [
  ...hostPathsOf(service, project),
  ...(service.build === undefined ? [] : pathsOfBuild(service.build)),
];

/** Whether the files with variables matter to a project. A `.env` may be meant for another program. */
function hasEffect(plan: Pick<ComposePlan, 'source' | 'project'>): boolean {
  const { project } = plan;
  return (
    Object.values({ ...project.configs, ...project.secrets }).some((one) => one.environment) ||
    !isDeepStrictEqual(resolveIfValid({ ...plan.source, envFiles: ['/dev/null'] }), project)
  );
}

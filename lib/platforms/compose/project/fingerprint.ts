import { createHash } from 'node:crypto';
import { relative } from 'node:path';
import type { ComposePlan, ComposeSource, Definition } from '../../../core/cluster/compose-plan.ts';
import { contentsDigest, filesBelow, type MountedFile, mountedFiles } from './mounted-files.ts';
import { projectFolder } from './program.ts';
import { escaped, type Project, projectOf } from './project.ts';
import { variablesOf } from './resolve.ts';

/** Everything that determines a project's containers except their images, wherever the project lies. */
export interface Fingerprint {
  /** The resolved project, with relative paths and without its name. */
  readonly project: Readonly<Record<string, Readonly<Record<string, Definition>>>>;
  /** By path. */
  readonly files: ReadonlyMap<string, MountedFile>;
}

/** How the paths of a project are written, so that two versions of it can be compared. */
export interface Naming {
  /** Paths are relative to this folder. */
  readonly folder: string;
  /** Applied to every text first. */
  readonly moved: (text: string) => string;
}

export const ownNaming = (source: ComposeSource): Naming => ({
  folder: projectFolder(source),
  moved: (text) => text,
});

export function fingerprintOf(plan: ComposePlan, naming = ownNaming(plan.source)): Fingerprint {
  const project = projectOf(plan);
  return {
    project: definitionsOf({ source: plan.source, project }, naming),
    files: new Map(
      [...mountedFiles(project), ...filesBelow(plan.afterUp?.paths ?? [])].map((file) => [
        portablePath(file.path, naming),
        file,
      ]),
    ),
  };
}

/** A resolved project with relative paths, and without the names that Compose derives from its own. */
export function definitionsOf(
  { source, project }: { readonly source: ComposeSource; readonly project: Project },
  naming: Naming,
): Fingerprint['project'] {
  const { services, networks, volumes, configs, secrets } = project;
  const variables = variablesOf(
    source,
    [...Object.values(configs), ...Object.values(secrets)].flatMap(
      ({ environment }) => environment ?? [],
    ),
  );
  const plain = (all: Readonly<Record<string, Definition>>) =>
    Object.fromEntries(
      Object.entries(all).map(([key, { name, environment: variable, ...rest }]) => [
        key,
        {
          ...rest,
          name: name === `${escaped(project.name)}_${key}` ? undefined : name,
          environment:
            typeof variable === 'string'
              ? `${variable}, sha256 ${digestOf(variables.get(variable))}`
              : undefined,
        },
      ]),
    );
  return portable(
    {
      services,
      networks: plain(networks),
      volumes: plain(volumes),
      configs: plain(configs),
      secrets: plain(secrets),
    },
    naming,
  );
}

/** A copy of a part of a project, with relative paths. */
const portable = <T extends object>(part: T, naming: Naming): T =>
  JSON.parse(
    JSON.stringify(part, (key, value: unknown) => {
      if (typeof value !== 'string') return value;
      const isPath = /^(source|file|context|device)$/.test(key) && value.startsWith('/');
      return isPath ? portablePath(value, naming) : naming.moved(value);
    }),
  );

/** A path such as /etc/localtime is the same from every folder, and stays as it is. */
function portablePath(given: string, { folder, moved }: Naming): string {
  const path = moved(given);
  const [, top] = path.split('/');
  return folder.startsWith(`/${top}/`) ? `./${relative(folder, path)}` : path;
}

/** The permissions of a mounted file, as `ls -n` shows them. A container sees the owner's number too. */
export const permissionsOf = ({ stats: { mode, uid, gid } }: MountedFile): string =>
  `${(mode & 0o7777).toString(8)} ${uid}:${gid}`;

/** Equal for two projects that are the same. */
export function projectDigest(plan: ComposePlan): string {
  const { project, files } = fingerprintOf(plan);
  const contents = [...files].map(([path, file]) => [
    path,
    permissionsOf(file),
    contentsDigest(file),
  ]);
  return digestOf([project, contents, plan.containers, plan.reachable]);
}

const digestOf = (value: unknown): string =>
  createHash('sha256')
    .update(JSON.stringify([value]))
    .digest('hex')
    .slice(0, 12);

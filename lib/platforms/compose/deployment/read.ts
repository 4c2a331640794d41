import { globSync } from 'node:fs';
import { basename, join } from 'node:path';
import { CLIENTS } from '../../../core/cluster/network.ts';
import { allParts } from '../../../core/cluster/parts.ts';
import { credentialText, firstLine, type UserProject } from '../../../core/deployment/project.ts';
import { planScript } from '../../../core/deployment/script.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { mibOfDisk } from '../../../core/schema/disk-size.ts';
import { maskerOf } from '../../../core/text/masker.ts';
import { assertNoDriveLetter } from '../project/drive-letter.ts';
import { assertNoHostAccess, mountedFiles } from '../project/host-access.ts';
import { secretsOf, secretsOfRejected } from '../project/masking.ts';
import { planNamespaces } from '../project/namespaces.ts';
import { notesOn } from '../project/notes.ts';
import { type PlacementOptions, placeContainers, refuseUpgrade } from '../project/placement.ts';
import type { ComposePlan, ComposeSource, ReadProject } from '../project/plan.ts';
import { projectFolder, workingFolder } from '../project/program.ts';
import { unescaped } from '../project/project.ts';
import { referredFiles } from '../project/referred-files.ts';
import { nameOf, resolveProject, variablesOf } from '../project/resolve.ts';
import { outsideVariables } from '../project/variables.ts';
import { WORDING } from '../project/wording.ts';
import { describedServices } from './services.ts';

/**
 * Reads a project that is to be run.
 *
 * @throws UsageError if it is invalid, lacks a variable, needs the host, or mounts too much
 */
export function readProject(source: ComposeSource): ReadProject {
  try {
    const project = resolveProject(source);
    assertNoDriveLetter(project, nameOf(source));
    assertNoHostAccess(project, nameOf(source));
    return { source, project, files: mountedFiles(project) };
  } catch (error) {
    if (error instanceof UsageError)
      error.message = maskerOf(secretsOfRejected(source))(error.message);
    throw error;
  }
}

/** The settings of a topology that say how its project is run. */
interface RunSettings {
  readonly machines?: PlacementOptions['machines'] | undefined;
  readonly rollout?: string | undefined;
  readonly diskSize?: string | undefined;
}

/** A resolved project as a deployment sees it. */
export function userProject(
  read: ReadProject,
  { machines = {}, rollout, diskSize }: RunSettings = {},
): UserProject {
  const { source, project, files } = read;
  const services = describedServices(read);
  const ofProject = (name: string) => variablesOf(source, [name]).get(name);
  const ofServices = (name: string, some: readonly string[]) =>
    some.flatMap(
      (service) => services.find((one) => one.name === service)?.environment[name] ?? [],
    )[0];
  return {
    folder: projectFolder(source),
    workingFolder: workingFolder(source),
    wording: WORDING,
    settings: {
      files: source.files.map((path) => basename(path)).join(', '),
      ...(source.profiles.length > 0 && { profiles: source.profiles.join(', ') }),
    },
    services,
    files,
    variable: (name, own) =>
      ofServices(name, own) ?? ofProject(name) ?? ofServices(name, Object.keys(project.services)),
    secret: (name) => {
      const { file, environment } = project.secrets[name] ?? {};
      if (file !== undefined) return firstLine(credentialText(unescaped(file), WORDING));
      return environment === undefined ? undefined : ofProject(environment);
    },
    searched: () => {
      const { texts, envFiles } = referredFiles(source);
      return {
        variables: outsideVariables(source, project),
        definitions: [...texts.keys(), ...envFiles],
        others: Object.values(project.services)
          .map(({ build }) => unescaped(build?.context ?? ''))
          .filter((cwd) => cwd.startsWith('/'))
          .flatMap((cwd) => globSync(['*', '*/*'], { cwd }).map((path) => join(cwd, path))),
      };
    },
    secrets: (credentials) => secretsOf(read, credentials),
    place: ({ clients }) => placeContainers(project, { machines, clients }),
    connect: (placed) => {
      const { pools, namespaces } = planNamespaces(project, placed, machines);
      const networks = [...pools.values()].map(({ subnet: _, next: __, ...network }) => network);
      return { networks, namespaces };
    },
    complete: (plan): ComposePlan => {
      const clients = plan.containers.filter(({ machine }) => machine === CLIENTS);
      return {
        ...plan,
        name: 'compose',
        parts: { has: [...allParts, 'apply', 'members'] },
        images: [],
        startsServices: true,
        hasThinDisks: true,
        ...(diskSize && { diskMiB: mibOfDisk(diskSize) }),
        refuseUpgrade: (step) => refuseUpgrade(step, plan.containers),
        source,
        project,
        ...(rollout && {
          rollout: planScript(
            rollout,
            { workingFolder: workingFolder(source), wording: WORDING },
            'rollout',
          ),
        }),
        placement: { machines, clients: clients.map(({ service }) => service) },
        notes: notesOn({ ...plan, source, project }),
      };
    },
  };
}

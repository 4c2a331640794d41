import { existsSync, statSync } from 'node:fs';
import { relative } from 'node:path';
import { shortList } from '../../../core/text/wording.ts';
import { boundFolder, capabilitiesOf } from './host-access.ts';
import { ignoredNetworkSettings } from './networks.ts';
import type { ComposePlan } from './plan.ts';
import { projectFolder } from './program.ts';
import { hasOwnSync, IGNORED } from './rewrite.ts';
import { unlistedFiles } from './source-files.ts';
import { planStorage } from './storage.ts';

/** How a run differs from `docker compose up`, where that can change a result. One sentence each. */
export function notesOn(
  plan: Pick<ComposePlan, 'source' | 'project' | 'containers'>,
): readonly string[] {
  const { project } = plan;
  const { stores } = planStorage(plan, () => []);
  const near = (name: string): string => {
    const inside = name.startsWith('/') ? relative(projectFolder(plan.source), name) : name;
    return inside.startsWith('../../') ? name : inside || 'the folder of the project';
  };
  const reduced = Object.entries(project.services).flatMap(([name, service]) => {
    const { granted, denied } = capabilitiesOf(service);
    if (denied.length === 0) return [];
    const instead = granted.length === 0 ? '' : `; they have ${granted.join(', ')}`;
    return { name, words: `these services run without ${denied.join(', ')}${instead}` };
  });
  const foreign = Object.entries(project.volumes).filter(
    ([name, { external, driver = 'local', driver_opts: options }]) =>
      Boolean(external) ||
      driver !== 'local' ||
      (options !== undefined &&
        options['type'] !== 'tmpfs' &&
        boundFolder(project, name) === undefined),
  );
  const ignored = Object.entries(project.services).flatMap(([name, service]) =>
    IGNORED.filter((key) => key in service).map((key) => `${key} of ${name}`),
  );
  return [
    ...[...Map.groupBy(reduced, ({ words }) => words)].flatMap(([words, some]) =>
      listing(
        words,
        some.map(({ name }) => name),
      ),
    ),
    ...listing(
      'several machines share these writable mounts, so no disk fault or power cut affects them',
      stores
        .filter(
          ({ isShared, isWritten, copyOf = '' }) =>
            isShared && isWritten && statSync(copyOf, { throwIfNoEntry: false })?.isFile() !== true,
        )
        .map(({ name }) => near(name)),
    ),
    ...listing(
      'these mounted paths do not exist, and are empty folders',
      stores.flatMap(({ copyOf }) =>
        copyOf === undefined || existsSync(copyOf) ? [] : near(copyOf),
      ),
    ),
    ...listing(
      'these volumes are external or have a driver, and start empty',
      foreign.map(([name]) => name),
    ),
    ...listing(
      'these services have their own seccomp profile or runtime, so a `sync` in them flushes all machines',
      Object.entries(project.services).flatMap(([name, service]) =>
        hasOwnSync(service) ? [] : name,
      ),
    ),
    ...listing('these settings are ignored', [...ignored, ...ignoredNetworkSettings(project)]),
    ...listing(
      '`docker compose up` would also load these files, which `files` and `envFiles` omit',
      unlistedFiles(plan.source).map(near),
    ),
  ];
}

const listing = (what: string, names: readonly string[]): readonly string[] =>
  names.length === 0 ? [] : [`${what}: ${shortList(names)}`];

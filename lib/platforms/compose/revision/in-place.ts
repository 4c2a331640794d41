import { existsSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { PROJECT_FILE } from '../../../core/user-files/project-file.ts';
import { namingLike } from '../project/fingerprint.ts';
import type { ComposePlan, PlacedRevision } from '../project/plan.ts';
import { projectFolder, workingFolder } from '../project/program.ts';
import type { Project } from '../project/project.ts';

type Version = Pick<ComposePlan, 'source' | 'project'>;

/** A revision as it would be after `git pull` in the folder of the run's own, which gives it its paths and its name. */
export function inPlaceOf(own: Version, revision: Version): Omit<PlacedRevision, 'plan'> {
  const both = [own, revision];
  const hasRoots = both.every(({ source }) =>
    existsSync(join(workingFolder(source), PROJECT_FILE)),
  );
  const rootOf = ({ source }: Version): string =>
    hasRoots ? workingFolder(source) : projectFolder(source);
  const placeOf = (one: Version): string => relative(rootOf(one), projectFolder(one.source));
  const { moved } = namingLike(own, { baseline: rootOf(revision), candidate: rootOf(own) });
  const project: Project = JSON.parse(JSON.stringify(revision.project), (_, value: unknown) =>
    typeof value === 'string' ? moved(value) : value,
  );
  if (both.every(isNamedByFolder) && placeOf(own) === placeOf(revision)) {
    for (const all of [project.volumes, project.networks])
      for (const [key, one] of Object.entries(all))
        if (one.name === `${project.name}_${key}`) one.name = `${own.project.name}_${key}`;
    project.name = own.project.name;
  }
  return { inPlace: project, moved };
}

const letters = (name: string): string => name.toLowerCase().replaceAll(/[^a-z0-9]/g, '');

const isNamedByFolder = ({ project, source }: Version): boolean =>
  letters(project.name) === letters(basename(projectFolder(source)));

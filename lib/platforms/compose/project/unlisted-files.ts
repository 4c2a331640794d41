import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { realPlace } from '../../../core/user-files/paths.ts';
import type { ComposeSource } from './plan.ts';
import { projectFolder, workingFolder } from './program.ts';
import { variablesOf } from './resolve.ts';

/** The names that Compose looks for, in its order. */
export const USUAL_NAMES: readonly string[] = [
  'compose.yaml',
  'compose.yml',
  'docker-compose.yml',
  'docker-compose.yaml',
];

/** The files that a plain `docker compose up` would load, and that a run does not. */
export function unlistedFiles(source: ComposeSource): readonly string[] {
  const listed = [...source.files, ...envFilesOf(source)].map((path) => realPlace(path));
  return [...usualFiles(source), join(projectFolder(source), '.env')].filter(
    (path) => existsSync(path) && !listed.includes(realPlace(path)),
  );
}

/** The files from which Compose takes a project's variables. */
export function envFilesOf(source: ComposeSource): readonly string[] {
  if (source.envFiles.length > 0) return source.envFiles;
  const given = process.env['COMPOSE_ENV_FILES'];
  return given
    ? given.split(',').map((path) => resolve(workingFolder(source), path))
    : [join(projectFolder(source), '.env')];
}

/**
 * The Compose files of a command without `-f`: those of `COMPOSE_FILE`, or else the one with a usual
 * name and its overrides. Compose does not report them.
 */
export function usualFiles(source: ComposeSource): readonly string[] {
  const variables = fileVariables(source);
  const named = variables.get('COMPOSE_FILE');
  if (named !== undefined) {
    return named
      .split(variables.get('COMPOSE_PATH_SEPARATOR') ?? ':')
      .map((path) => resolve(workingFolder(source), path));
  }
  const present = (names: readonly string[]) =>
    names.map((name) => join(projectFolder(source), name)).filter((path) => existsSync(path));
  const [main] = present(USUAL_NAMES);
  const overrides = USUAL_NAMES.map((name) => name.replace('.', '.override.'));
  return main === undefined ? [] : [main, ...present(overrides)];
}

/** Every run has a note on these files, so Compose is asked only if the variable occurs. */
function fileVariables(source: ComposeSource): ReadonlyMap<string, string> {
  const usual = [projectFolder(source), workingFolder(source)].map((one) => join(one, '.env'));
  const files = [...new Set([...usual, ...envFilesOf(source)])].filter(
    (path) => statSync(path, { throwIfNoEntry: false })?.isFile() === true,
  );
  const occurs =
    process.env['COMPOSE_FILE'] !== undefined ||
    files.some((path) => readFileSync(path, 'utf8').includes('COMPOSE_FILE'));
  return occurs
    ? variablesOf({ ...source, envFiles: files }, ['COMPOSE_FILE', 'COMPOSE_PATH_SEPARATOR'])
    : new Map();
}

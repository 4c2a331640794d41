import { existsSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { decodeText } from '../../../core/text/encoding.ts';
import { realPlace } from '../../../core/user-files/paths.ts';
import type { ComposeSource } from './plan.ts';
import { projectFolder, workingFolder } from './program.ts';
import { variablesOf } from './resolve.ts';

/** The files that Compose reads for a project. The resolved project no longer names them. Some may not exist. */
export interface ReferredFiles {
  /** The Compose files by path, with those that they include or extend. */
  readonly texts: Map<string, string>;
  /** Those of services, and of included projects. */
  readonly envFiles: Set<string>;
  readonly labelFiles: Set<string>;
}

/** @param interpolate replaces the variables in a path, which Compose can do only for a valid project */
export function referredFiles(
  source: ComposeSource,
  interpolate = (path: string): string => path,
): ReferredFiles {
  const found: ReferredFiles = { texts: new Map(), envFiles: new Set(), labelFiles: new Set() };
  const collect = (path: string, folder: string): void => {
    if (found.texts.has(path)) return;
    const text = textAt(path);
    found.texts.set(path, text);
    const placesIn = (value: unknown) =>
      pathsIn(value).map((one) => resolve(folder, interpolate(one).replace(/^~(?=\/)/, homedir())));
    for (const { include, services } of documentsIn(text)) {
      for (const entry of listOf(include)) {
        const files = placesIn(entry);
        const [own = dirname(files[0] ?? path)] = placesIn(fieldOf(entry, 'project_directory'));
        found.envFiles.add(resolve(own, '.env'));
        for (const file of files) collect(file, own);
      }
      for (const entry of [...listOf(include), ...Object.values(services ?? {})]) {
        for (const file of placesIn(fieldOf(entry, 'env_file'))) found.envFiles.add(file);
        for (const file of placesIn(fieldOf(entry, 'label_file'))) found.labelFiles.add(file);
        for (const file of placesIn(fieldOf(fieldOf(entry, 'extends'), 'file')))
          collect(file, dirname(file));
      }
    }
  };
  for (const path of source.files) collect(path, projectFolder(source));
  return found;
}

/** Compose reports a file that is not valid. */
const documentsIn = (text: string): readonly Readonly<Record<string, unknown>>[] =>
  [...parseAllDocuments(text, { merge: true, logLevel: 'silent' })].flatMap((document) => {
    try {
      return document.toJS({ maxAliasCount: -1 }) ?? [];
    } catch {
      return [];
    }
  });

const listOf = (value: unknown): readonly unknown[] => [value ?? []].flat();

const fieldOf = (value: unknown, key: string): unknown => Object(value)[key];

/** A path, `{ path }`, or a list of either. */
const pathsIn = (value: unknown): readonly string[] =>
  listOf(value)
    .flatMap((entry) => listOf(fieldOf(entry, 'path') ?? entry))
    .filter((path) => typeof path === 'string');

/** Empty for a file that is absent or cannot be read. Reading a pipe would take its contents from Compose. */
export function textAt(path: string): string {
  try {
    return statSync(path).isFile() ? decodeText(readFileSync(path)) : '';
  } catch {
    return '';
  }
}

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
    files.some((path) => textAt(path).includes('COMPOSE_FILE'));
  return occurs
    ? variablesOf({ ...source, envFiles: files }, ['COMPOSE_FILE', 'COMPOSE_PATH_SEPARATOR'])
    : new Map();
}

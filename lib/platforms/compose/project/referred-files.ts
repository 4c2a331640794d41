import { readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { parseAllDocuments } from 'yaml';
import type { ComposeSource } from './plan.ts';
import { projectFolder } from './program.ts';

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
    return statSync(path).isFile() ? readFileSync(path, 'utf8') : '';
  } catch {
    return '';
  }
}

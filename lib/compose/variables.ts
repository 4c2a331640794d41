import { readFileSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { parseAllDocuments } from 'yaml';
import type { ComposeSource } from '../core/cluster/compose-plan.ts';
import { projectFolder } from './program.ts';
import { type Project, unescaped } from './project.ts';
import { variablesOf } from './resolve.ts';

export type Variable = readonly [name: string, value: string];

/**
 * The values that come from outside a project's Compose files: from `.env`, from env files, and from the shell if the
 * files name the variable. A name may have several values. Compose's output does not say where a value came from.
 *
 * @param project undefined if Compose has rejected the files
 */
export function outsideVariables(
  source: ComposeSource,
  project: Project | undefined,
): readonly Variable[] {
  const folder = projectFolder(source);
  const found: Found = { texts: new Map(), envFiles: new Set() };
  for (const path of source.files) collect(path, folder, found);
  const own = [
    ...source.envFiles,
    ...(process.env['COMPOSE_ENV_FILES']?.split(',') ?? []),
    resolve(folder, '.env'),
  ].map(textAt);
  const envTexts = [...own, ...[...found.envFiles].map(textAt)];
  const written = [...found.texts.values()].join('\n');
  const words = new Set([written, ...envTexts].flatMap((text) => text.match(/\w+/g) ?? []));
  return [
    ...Object.entries(process.env).filter(([name]) => words.has(name)),
    ...envTexts.flatMap((text) => Object.entries(parseEnv(text))),
    ...(project === undefined
      ? []
      : [...variablesOf(source, own.flatMap(namesWithSyntax)), ...undeclared(project, written)]),
  ].filter((variable): variable is [string, string] => variable[1] !== undefined);
}

/** The defaults that the Compose files give to variables, as in `${NAME:-value}`. */
export function defaultValues(source: ComposeSource): readonly Variable[] {
  const found: Found = { texts: new Map(), envFiles: new Set() };
  for (const path of source.files) collect(path, projectFolder(source), found);
  return [...found.texts.values()]
    .flatMap((text) => [...text.matchAll(/\$\{(\w+):?-([^${}\n]+)\}/g)])
    .map(([, name = '', value = '']) => [name, value]);
}

interface Found {
  /** The Compose files by path, with those that they include or extend. */
  readonly texts: Map<string, string>;
  readonly envFiles: Set<string>;
}

function collect(path: string, folder: string, found: Found): void {
  if (found.texts.has(path)) return;
  const text = textAt(path);
  found.texts.set(path, text);
  found.envFiles.add(resolve(folder, '.env'));
  for (const { include, services } of documentsIn(text)) {
    for (const entry of listOf(include)) {
      const files = pathsIn(entry).map((name) => resolve(folder, name));
      const [directory = dirname(files[0] ?? path)] = pathsIn(fieldOf(entry, 'project_directory'));
      for (const file of files) collect(file, resolve(folder, directory), found);
    }
    for (const entry of [...listOf(include), ...Object.values(services ?? {})]) {
      for (const name of pathsIn(fieldOf(entry, 'env_file')))
        found.envFiles.add(resolve(folder, name));
      for (const name of pathsIn(fieldOf(fieldOf(entry, 'extends'), 'file')))
        collect(resolve(folder, name), dirname(resolve(folder, name)), found);
    }
  }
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
function textAt(path: string): string {
  try {
    return statSync(path).isFile() ? readFileSync(path, 'utf8') : '';
  } catch {
    return '';
  }
}

/** The names in an env file whose values only Compose can determine, because of quotes, comments or variables. */
const namesWithSyntax = (text: string): readonly string[] =>
  [
    ...text.matchAll(/^[ \t]*(?:export[ \t]+)?([a-z_]\w*)(?:[ \t]*:|[ \t]*=.*[$#\\"'`])/gim),
  ].flatMap(([, name]) => name ?? []);

/** The services' variables that no Compose file sets. They are from an `env_file`, as Compose has read it. */
function undeclared({ services }: Project, written: string): readonly Variable[] {
  const declared = new Set(
    [...written.matchAll(/(?<![\w$]|\$\{)(\w+)["']?[ \t]*[:=]/g)].map(([, name]) => name),
  );
  return Object.values(services)
    .flatMap(({ environment = {} }) => Object.entries(environment))
    .flatMap(([name, value]) =>
      value === null || declared.has(name) ? [] : [[name, unescaped(value)] as const],
    );
}

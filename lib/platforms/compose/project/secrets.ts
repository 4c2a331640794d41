import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { ComposeSource } from '../../../core/cluster/compose-plan.ts';
import { messageOf, UsageError } from '../../../core/errors/errors.ts';
import { hostPathsOf } from './host-access.ts';
import { type MountedFile, textOf } from './mounted-files.ts';
import { projectFolder } from './program.ts';
import { type ComposeService, type Project, serviceIn, unescaped } from './project.ts';
import { variablesOf } from './resolve.ts';

/** Where a credential is in a project. A string is `$VARIABLE`, or else the value itself. */
export type Reference =
  | string
  | { readonly secret: string }
  | { readonly file: string; readonly after?: string }
  | { readonly option: string };

/** A resolved project with its files. */
export interface ReadProject {
  readonly source: ComposeSource;
  readonly project: Project;
  readonly files: readonly MountedFile[];
}

/**
 * The value of a credential. A variable is looked up in the environment of the services first,
 * then among the project's variables, and last in its other services.
 *
 * @throws UsageError if it has none
 */
export function credentialOf(
  reference: Reference,
  services: readonly string[],
  read: ReadProject,
): string {
  const found = lookUp(reference, services, read);
  if (found !== undefined) return found;
  const what =
    typeof reference === 'string' ? reference : Object.entries(reference).flat().join(' ');
  throw new UsageError(
    `expected a value for ${what} in ${services.join(', ')} or in the project, found none`,
    {
      hint: 'docs/compose.md shows how to refer to credentials.',
    },
  );
}

/** The same; undefined if it has none. */
export function lookUp(
  reference: Reference,
  services: readonly string[],
  read: ReadProject,
): string | undefined {
  const definitions = services.map((name) => serviceIn(read.project, name));
  if (typeof reference !== 'string') {
    if ('secret' in reference) return secretOf(reference.secret, read);
    if ('file' in reference) {
      const text = textIn(resolve(projectFolder(read.source), reference.file));
      return reference.after === undefined ? firstLine(text) : valueAfter(reference.after, text);
    }
    return definitions.map((service) => optionOf(reference.option, service, read)).find(Boolean);
  }
  const [, name] = /^\$\{?(\w+)\}?$/.exec(reference) ?? [];
  if (name === undefined) return reference;
  return (
    variableIn(definitions, name) ??
    variablesOf(read.source, [name]).get(name) ??
    variableIn(Object.values(read.project.services), name)
  );
}

function variableIn(services: readonly ComposeService[], name: string): string | undefined {
  const value = services
    .map(({ environment }) => environment?.[name])
    .find((one) => typeof one === 'string');
  return value === undefined ? undefined : unescaped(value);
}

/** The word or the quoted string that first follows a text, outside comment lines. In a URL, it ends at the `@`. */
export function valueAfter(before: string, text: string): string | undefined {
  const value = before.startsWith('://')
    ? String.raw`:([^\s@/]+)@`
    : String.raw`["']?[ \t:=,>]+(?:<<)?(?:"([^"\n]*)"|'([^'\n]*)'|([^\s"';]+))`;
  return new RegExp(`${RegExp.escape(before)}${value}`)
    .exec(text.replaceAll(/^[ \t]*#.*/gm, ''))
    ?.slice(1)
    .find(Boolean);
}

function secretOf(name: string, { project, source }: ReadProject): string | undefined {
  const { file, environment } = project.secrets[name] ?? {};
  if (file !== undefined) return firstLine(textIn(unescaped(file)));
  return environment === undefined
    ? undefined
    : variablesOf(source, [environment]).get(environment);
}

const firstLine = (text: string): string => text.split(/\r?\n/)[0] ?? '';

function textIn(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (cause) {
    throw new UsageError(`expected a file with a credential: ${messageOf(cause)}`, {
      hint: 'The path is relative to the folder of the Compose file.',
      cause,
    });
  }
}

/** The value of `--name` in a service's command, or of a line `name value` in a file that it mounts. */
export function optionOf(
  name: string,
  service: ComposeService,
  read: ReadProject,
): string | undefined {
  const words = [...(service.entrypoint ?? []), ...(service.command ?? [])].map(unescaped);
  const flag = words.indexOf(`--${name}`);
  if (flag !== -1) return words[flag + 1];
  const pattern = new RegExp(
    String.raw`(?:^[ \t]*|--)${RegExp.escape(name)}(?:[ \t]*=[ \t]*|[ \t]+)(?:"([^"\n]*)"|'([^'\n]*)'|([^\s"']+))`,
    'm',
  );
  const valueIn = (text = ''): string | undefined =>
    text.includes(name) ? pattern.exec(text)?.slice(1).find(Boolean) : undefined;
  const given = words.map(valueIn).find(Boolean);
  if (given !== undefined) return given;
  // One at a time, because a service may mount much data.
  for (const file of filesOf(service, read)) {
    const value = valueIn(textOf(file));
    if (value !== undefined) return value;
  }
  return inlineConfigsOf(service, read.project).map(valueIn).find(Boolean);
}

/** The files that a service mounts. */
export function filesOf(
  service: ComposeService,
  { project, files }: ReadProject,
): readonly MountedFile[] {
  const roots = hostPathsOf(service, project);
  return files.filter(({ path }) =>
    roots.some((root) => path === root || path.startsWith(`${root}/`)),
  );
}

/** The texts of a service's inline configs. */
export const inlineConfigsOf = (service: ComposeService, project: Project): readonly string[] =>
  (service.configs ?? []).map(({ source }) => unescaped(project.configs[source]?.content ?? ''));

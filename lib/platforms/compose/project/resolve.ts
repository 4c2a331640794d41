import { existsSync, readFileSync, statSync } from 'node:fs';
import { relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { isUnicode, savedAs } from '../../../core/text/encoding.ts';
import { withoutSecrets } from '../../../core/text/secrets.ts';
import { shortList } from '../../../core/text/wording.ts';
import { unlessForbidden } from '../../../core/user-files/mounted-files.ts';
import { ProjectRejectedError } from '../../../model/deployment/project.ts';
import type { ComposeSource } from './plan.ts';
import { composeConfig, type Printed, printProject } from './print.ts';
import { findCompose } from './program.ts';
import { type Project, projectSchema, unescaped } from './project.ts';

/**
 * Lets Compose resolve a project: includes, profiles, `.env`, overrides and variables. It needs no
 * Docker daemon.
 *
 * @throws UsageError with Compose's own message, or that lists the variables without a value
 */
export function resolveProject(source: ComposeSource): Project {
  const printed = printProject(source);
  const project = projectSchema.parse(documentOf(printed, source));
  assertNoneUnset(variablesInUse(printed.unset, source, project), source);
  return project;
}

/** The same, or undefined if Compose rejects it. For a variant of a project that no run starts. */
export function resolveIfValid(source: ComposeSource): Project | undefined {
  try {
    return resolveProject(source);
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

/**
 * A project with the services of all its profiles, except those profiles that Compose rejects. No run
 * starts it, so a variable without a value is empty. Undefined if Compose is missing, or rejects the project.
 */
export function withAllProfiles(source: ComposeSource): Project | undefined {
  if (findCompose() === undefined) return undefined;
  const resolved = (profiles: readonly string[]): Project | undefined => {
    const { document } = printProject({ ...source, profiles });
    return document === undefined ? undefined : projectSchema.parse(document);
  };
  const all = resolved(['*']);
  if (all !== undefined || resolved(source.profiles) === undefined) return all;
  const valid = composeConfig(source, ['--profiles'])
    .text.split('\n')
    .filter((name) => name !== '' && resolved([name]) !== undefined);
  return resolved([...source.profiles, ...valid]);
}

const QUESTION = 'x-blackstart-variables';

/** The values that Compose has for variables, from the environment and from `.env`. */
export function variablesOf(
  source: ComposeSource,
  names: readonly string[],
): ReadonlyMap<string, string> {
  const values = interpolated(
    source,
    names.map((name) => `\${${name}-}`),
  );
  return new Map(names.flatMap((name, index) => (values[index] ? [[name, values[index]]] : [])));
}

/** Texts with their variables replaced by Compose. */
export function interpolated(source: ComposeSource, texts: readonly string[]): readonly string[] {
  if (!texts.some((text) => text.includes('$'))) return texts;
  // Compose interpolates an extension field in an additional file, and prints it.
  const question = Object.fromEntries(texts.map((text, index) => [`v${index}`, `=${text}`]));
  const output = documentOf(printProject(source, { extensions: { [QUESTION]: question } }), source);
  const { [QUESTION]: values } = z
    .object({ [QUESTION]: z.record(z.string(), z.string()) })
    .parse(output);
  return texts.map((_, index) => unescaped(values[`v${index}`]?.slice(1) ?? ''));
}

function documentOf({ document, failure, unset }: Printed, source: ComposeSource): unknown {
  if (failure === undefined) return document;
  assertNoneUnset(unset, source);
  // Compose quotes such a file with other bytes between its letters, so a password in it could not be masked.
  const encoded = [...(failure.match(/\/[^:]+(?=:)/g) ?? []), ...source.files].find(isNotUtf8);
  if (encoded !== undefined)
    throw new ProjectRejectedError(
      `${nameOf(source)}: Compose rejects the project, and ${encoded} is not in UTF-8`,
      {
        hint: 'Save it as UTF-8, and check the project with `docker compose config`.',
      },
    );
  throw new ProjectRejectedError(
    `${nameOf(source)}: Compose rejects the project: ${withoutSecrets(failure).text}`,
    {
      hint: 'Check it with `docker compose config`.',
    },
  );
}

function isNotUtf8(path: string): boolean {
  const isFile = existsSync(path) && statSync(path).isFile();
  const bytes = isFile ? unlessForbidden(() => readFileSync(path)) : undefined;
  return bytes !== undefined && (!isUnicode(bytes) || savedAs(bytes) === 'UTF-16');
}

/** The name of a project in messages: its first file. */
export const nameOf = ({ files: [first = ''] }: ComposeSource): string => {
  const near = relative(process.cwd(), first);
  return near.startsWith('..') ? first : near;
};

/** Compose would use an empty string, and the run would test another project than the user's. */
function assertNoneUnset(unset: readonly string[], source: ComposeSource): void {
  if (unset.length === 0) return;
  throw new UsageError(
    `${nameOf(source)}: expected a value for each variable, found none for ${shortList(unset, 30)}`,
    {
      hint: 'Set them in the environment or in .env. Write NAME= for one that is meant to be empty.',
    },
  );
}

/** Compose validates unused services too, so a value must fit its place: a number, an address or a path. */
const TRIAL_VALUES: readonly string[] = ['1', '192.0.2.1', '/trial'];

/**
 * An extension field for the values of configs and secrets that come from variables. Compose does not print those
 * otherwise.
 */
const CONTENTS = 'x-blackstart-contents';

/**
 * The unset variables on which a project depends. Compose also warns of those in profiles that are off,
 * in unused anchors and in overridden values. It is asked whether a value would change the project.
 */
function variablesInUse(
  unset: readonly string[],
  source: ComposeSource,
  { configs, secrets }: Project,
): readonly string[] {
  if (unset.length === 0) return [];
  const contents = [...Object.values(configs), ...Object.values(secrets)].flatMap(
    ({ environment }) => (environment === undefined ? [] : `\${${environment}-}`),
  );
  const resolvedWith = (names: readonly string[], value: string): unknown => {
    const { document } = printProject(source, {
      extensions: { [CONTENTS]: contents },
      variables: Object.fromEntries(names.map((name) => [name, value])),
    });
    return (
      document &&
      Object.entries(document).filter(([key]) => key === CONTENTS || !key.startsWith('x-'))
    );
  };
  const usual = resolvedWith([], '');
  const areUsed = (names: readonly string[]): boolean => {
    for (const value of TRIAL_VALUES) {
      const resolved = resolvedWith(names, value);
      if (resolved !== undefined) return !isDeepStrictEqual(resolved, usual);
    }
    return true;
  };
  return areUsed(unset) ? unset.filter((name) => areUsed([name])) : [];
}

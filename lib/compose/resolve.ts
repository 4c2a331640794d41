import { spawnSync } from 'node:child_process';
import { relative } from 'node:path';
import { z } from 'zod';
import type { ComposeSource } from '../core/cluster/compose-plan.ts';
import { UsageError } from '../core/errors/errors.ts';
import { withoutSecrets } from '../core/text/secrets.ts';
import { shortList } from '../core/text/short-list.ts';
import { composeCommand, composeSurroundings, messagesIn } from './program.ts';
import { type Project, projectSchema, unescaped } from './project.ts';

/** A part of the message about files that are not valid. The errors of a scenario file keep only their messages. */
export const REJECTED = 'Compose rejects the project';

const RESOLVES_WITHIN_MS = 30_000;
const MAX_OUTPUT_BYTES = 16 * 2 ** 20;

/**
 * Lets Compose resolve a project: includes, profiles, `.env`, overrides and variables. It needs no
 * Docker daemon.
 *
 * @throws UsageError with Compose's own message, or that lists the variables without a value
 */
export const resolveProject = (source: ComposeSource): Project =>
  projectSchema.parse(composeConfig(source));

/** The same, or undefined if Compose rejects it. For a variant of a project that no run starts. */
export function resolveIfValid(source: ComposeSource): Project | undefined {
  try {
    return resolveProject(source);
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

/** A project with the services of all its profiles, except those profiles that Compose rejects. */
export function withAllProfiles(source: ComposeSource): Project | undefined {
  const all = resolveIfValid({ ...source, profiles: ['*'] });
  if (all !== undefined || resolveIfValid(source) === undefined) return all;
  const valid = composeOutput(source, ['--profiles'])
    .split('\n')
    .filter((name) => name !== '' && resolveIfValid({ ...source, profiles: [name] }) !== undefined);
  return resolveIfValid({ ...source, profiles: [...source.profiles, ...valid] });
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
  const output = composeConfig(source, JSON.stringify({ [QUESTION]: question }));
  const { [QUESTION]: values } = z
    .object({ [QUESTION]: z.record(z.string(), z.string()) })
    .parse(output);
  return texts.map((_, index) => unescaped(values[`v${index}`]?.slice(1) ?? ''));
}

const composeConfig = (source: ComposeSource, input?: string): unknown =>
  JSON.parse(composeOutput(source, ['--format', 'json'], input));

function composeOutput(source: ComposeSource, options: readonly string[], input?: string): string {
  const [program, ...words] = [
    ...composeCommand(source),
    ...[...source.files, ...(input === undefined ? [] : ['-'])].flatMap((file) => ['-f', file]),
    ...source.profiles.flatMap((profile) => ['--profile', profile]),
    ...['config', ...options],
  ];
  const { status, stdout, stderr, error } = spawnSync(program, words, {
    ...{ ...composeSurroundings(source), input: input ?? '', encoding: 'utf8' },
    ...{ timeout: RESOLVES_WITHIN_MS, maxBuffer: MAX_OUTPUT_BYTES },
  });
  const messages = messagesIn(stderr ?? '');
  assertVariablesSet(messages, source);
  if (status === 0) return stdout;
  const why = error?.message ?? messages.filter((line) => !/is obsolete/.test(line)).join('; ');
  throw new UsageError(`${nameOf(source)}: ${REJECTED}: ${withoutSecrets(why).text}`, {
    hint: 'Check it with `docker compose config`.',
  });
}

/** The name of a project in messages: its first file. */
export const nameOf = ({ files: [first = ''] }: ComposeSource): string => {
  const near = relative(process.cwd(), first);
  return near.startsWith('..') ? first : near;
};

/** Compose would use an empty string, and the run would test another project than the user's. */
function assertVariablesSet(messages: readonly string[], source: ComposeSource): void {
  const unset = new Set(
    messages.flatMap((line) => /"(\w+)" variable is not set/.exec(line)?.[1] ?? []),
  );
  if (unset.size === 0) return;
  throw new UsageError(
    `${nameOf(source)}: expected a value for each variable, found none for ${shortList([...unset].toSorted(), 30)}`,
    {
      hint: 'Set them in the environment or in .env. Write NAME= for one that is meant to be empty.',
    },
  );
}

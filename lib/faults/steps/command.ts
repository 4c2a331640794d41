import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import { file } from '../../core/schema/folder.ts';
import { decodeForProduct } from '../../core/text/encoding.ts';
import type { CommandResult, UserCommand } from '../../model/cluster/service.ts';

/** Linux limits one argument to 128 KiB, and a script is passed as one. */
const MAX_SCRIPT_BYTES = 100_000;

/** The options of a step that runs a command. */
export const commandOptions = z.strictObject({
  command: z
    .union([z.string().min(1), z.array(z.string()).min(1).readonly()], {
      error: 'expected text, or a list of a program and its arguments with quotes around numbers',
    })
    .exactOptional()
    .describe(
      'A list is a program with its arguments, and no shell reads it. Text is a script for the `sh -e` of the service. Default: no command.',
    ),
  script: file
    .exactOptional()
    .describe(
      'A script file of at most 100 kB, instead of command. Its #! line chooses the interpreter. Default: no script.',
    ),
  exitCode: z
    .union([z.int().min(0).max(255), z.literal('any')], {
      error: "expected an exit code from 0 to 255, or 'any'",
    })
    .exactOptional()
    .describe('The exit code that counts as success. Default: 0.'),
  user: z
    .string()
    .min(1)
    .exactOptional()
    .describe('The user who runs the command. Default: that of the container.'),
});

type CommandOptions = z.output<typeof commandOptions>;

export const commandSettings = z.strictObject({
  command: z.string().exactOptional(),
  argv: z.string().exactOptional(),
  exitCode: z.union([z.int(), z.literal('any')]).exactOptional(),
  user: z.string().exactOptional(),
});

export type CommandSettings = z.output<typeof commandSettings>;

/** A script file is read now, so that a saved scenario does not depend on it. */
export function settingsOfCommand({
  command,
  script,
  exitCode = 0,
  user,
}: CommandOptions): CommandSettings {
  if (command !== undefined && script !== undefined)
    throw new UsageError('expected command or script, found both', { hint: 'Remove one of them.' });
  const given = script === undefined ? command : readScript(script);
  const args = [given ?? []].flat();
  if (args.some((word) => word.includes('\0') || Buffer.byteLength(word) > MAX_SCRIPT_BYTES))
    throw notAScript(script === undefined ? 'command' : 'script');
  return {
    ...(typeof given === 'string' && { command: given }),
    ...(typeof given === 'object' && { argv: JSON.stringify(given) }),
    ...(exitCode !== 0 && { exitCode }),
    ...(user !== undefined && { user }),
  };
}

export const scriptNameOf = ({ script }: CommandOptions): { readonly script?: string } =>
  script === undefined ? {} : { script: basename(script) };

/** A shell would take the CR and the byte order mark of a Windows editor for parts of words. */
export function readScript(path: string): string {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found?.isFile() !== true)
    throw new UsageError(`script: expected a file, found none at ${path}`, {
      hint: 'Check the path.',
    });
  if (found.size > MAX_SCRIPT_BYTES) throw notAScript('script');
  const text = decodeForProduct(readFileSync(path));
  if (text.includes('\0'))
    throw new UsageError(`script: expected text in ${path}, found a NUL byte`, {
      hint: 'If it is in UTF-16, save it as UTF-8. Put a binary program into the image, and run it by its path.',
    });
  if (text.trim() !== '') return text;
  throw new UsageError(`script: expected commands in ${path}, found none`, {
    hint: 'The file is empty.',
  });
}

const notAScript = (setting: string): UsageError =>
  new UsageError(`${setting}: expected text of at most 100 kB`, {
    hint: 'Put a larger script or a binary program into the image, and run it by its path.',
  });

/** The inverse of `settingsOfCommand`. Other settings are kept. */
export const optionsOfCommand = ({ argv, ...settings }: CommandSettings): object => ({
  ...(argv !== undefined && { command: JSON.parse(argv) }),
  ...settings,
});

/** The command of a step; undefined if it has none. */
export function commandOf({ command, argv }: CommandSettings): UserCommand | undefined {
  if (argv !== undefined) return { argv: JSON.parse(argv) as string[] };
  return command === undefined ? undefined : { script: command };
}

export const hasSucceeded = (
  { exitCode }: CommandResult,
  { exitCode: expected = 0 }: CommandSettings,
): boolean => exitCode !== undefined && (expected === 'any' || exitCode === expected);

/** Docker and shells exit with these codes if a program is not executable, or does not exist. */
export const couldNotRun = ({ exitCode }: CommandResult, settings: CommandSettings): boolean =>
  (exitCode === 126 || exitCode === 127) && exitCode !== settings.exitCode;

/** The result of a command, in the fields of a step's result. */
export const fieldsOf = ({ exitCode, output }: CommandResult) => ({
  ...(exitCode !== undefined && { exitCode }),
  output,
});

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { UsageError } from '../../../core/errors/errors.ts';
import { programOutput } from '../../../core/run-program.ts';
import { isOlder } from '../../../core/text/versions.ts';
import { isWithin } from '../../../core/user-files/paths.ts';
import { PROJECT_FILE } from '../../../core/user-files/project-file.ts';
import { STABLE_IDS } from '../../docker/images/image-store.ts';
import type { ComposeSource } from './plan.ts';

/** The Docker CLI plugin, and the standalone program. */
const PROGRAMS: readonly (readonly [string, ...string[]])[] = [
  ['docker', 'compose'],
  ['docker-compose'],
];

/** The first version with `include`. */
const OLDEST = '2.20';

let found: readonly [string, ...string[]] | undefined;

/** The command that starts a recent enough Compose on this host; undefined if there is none. */
export function findCompose(): readonly [string, ...string[]] | undefined {
  found ??= PROGRAMS.find(([program, ...words]) => {
    const version = programOutput(program, [...words, 'version', '--short']);
    // A build without a version number, such as conda-forge's, prints `dev`.
    return version !== undefined && !isOlder(version, OLDEST);
  });
  return found;
}

/**
 * The start of a Compose command line for a project. The caller adds the files, and the command.
 *
 * @throws UsageError if Compose is not installed
 */
export function composeCommand(source: ComposeSource): readonly [string, ...string[]] {
  const program = findCompose();
  if (program === undefined) {
    throw new UsageError(`expected Docker Compose ${OLDEST} or later, found none`, {
      hint: 'Install the package docker-compose (Debian 13), docker-compose-v2 (Ubuntu) or docker-compose-plugin (from Docker). Only the first docker-compose in PATH is tried.',
    });
  }
  return [
    ...program,
    '--ansi',
    'never',
    '--project-directory',
    projectFolder(source),
    ...source.envFiles.flatMap((file) => ['--env-file', file]),
  ];
}

/** The folder that relative paths in a project start from. */
export const projectFolder = ({ files: [first = '.'] }: ComposeSource): string => dirname(first);

/**
 * The folder in which a user starts Compose, and so the value of `${PWD}`: that of the blackstart.yaml
 * that lists the project. It does not follow this process, so that each version of a project has its own.
 */
export function workingFolder(source: ComposeSource): string {
  const [first = ''] = source.files;
  const own = projectFolder(source);
  for (let folder = own; folder !== dirname(folder); folder = dirname(folder)) {
    const file = join(folder, PROJECT_FILE);
    if (existsSync(file) && readFileSync(file, 'utf8').includes(relative(folder, first)))
      return folder;
  }
  return isWithin(own, process.cwd()) ? process.cwd() : own;
}

/** The folder and the variables of a Compose process. */
export function composeSurroundings(source: ComposeSource): {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
} {
  const cwd = workingFolder(source);
  return { cwd, env: { ...process.env, ...STABLE_IDS, PWD: cwd } };
}

/** A value as JSON for Compose. It reads that as YAML, which rejects or folds some characters unless they are escaped. */
export const composeInput = (value: unknown): string =>
  JSON.stringify(value).replaceAll(
    /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** The messages in Compose's error output, without the fields of its logger. */
export const messagesIn = (output: string): readonly string[] =>
  output
    .split('\n')
    .map((line) => /^time=.* msg="(.*)"$/.exec(line)?.[1]?.replaceAll('\\"', '"') ?? line.trim())
    .filter((line) => line !== '');

import { lstatSync } from 'node:fs';
import { basename, dirname, isAbsolute, parse } from 'node:path';
import type { Difference } from '../../../core/user-files/difference.ts';
import { textOf } from '../../../core/user-files/mounted-files.ts';
import type { TrackedChange } from './tracked-files.ts';

/** The changes from which a file may be generated. */
export interface Sources {
  readonly tracked: readonly TrackedChange[];
  /** The differences of the two versions' own files. */
  readonly own: readonly Difference[];
}

/**
 * An untracked input without a record is not judged if it may be generated from a changed file. The runs get that source
 * too, but nothing in them renders it. Credentials are taken to be generated only from a file of their own name, such as
 * `users.txt.j2`, because nearly every CI job writes some from its secrets.
 *
 * @param paths the files of the input
 */
export function unlessGenerated(
  input: Difference,
  paths: readonly string[],
  { tracked, own }: Sources,
): Difference {
  const start = `${parse(input.file).name}.`;
  const read = tracked.filter(({ isRead }) => isRead);
  const namesake = read.find(
    ({ file }) => dirname(file) === dirname(input.file) && basename(file).startsWith(start),
  );
  const exercised = read.find(({ file }) =>
    own.some((one) => one.file === file && one.status === 'exercised'),
  );
  // Most files outside the repository belong to the host, such as /etc/localtime.
  const isOutside = isAbsolute(input.file);
  const mayBeGenerated = (path: string): boolean =>
    CONFIGURATION.test(path) || !(isOutside || hasOnlyCredentials(path));
  const source = namesake ?? (exercised && paths.some(mayBeGenerated) ? exercised : undefined);
  return source === undefined
    ? input
    : {
        ...input,
        status: 'not judged',
        reason: `it may be made from ${source.file}, which has changed`,
      };
}

const CONFIGURATION = /\.(cfg|cnf|conf|config|ini|json|properties|toml|xml|ya?ml)$/;

/** A comment, an environment variable, or a single word such as a password. */
const CREDENTIAL_LINE = /^(#|(export )?[A-Z_][A-Z\d_]* *=|\S*$)/;

function hasOnlyCredentials(path: string): boolean {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  // A link or a socket has no contents.
  if (!stats?.isFile()) return true;
  const text = textOf({ path, stats });
  if (text === undefined) return false;
  const isPem = text.includes('-----BEGIN ');
  return isPem || text.split('\n').every((line) => CREDENTIAL_LINE.test(line.trim()));
}

import { lstatSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';
import { collectProblems, reportProblem } from '../../core/errors/collect-problems.ts';
import { codeOf, UsageError } from '../../core/errors/errors.ts';
import { sum } from '../../core/lists.ts';
import {
  decodeForProduct,
  decodeText,
  isUnicode,
  RAW_BYTE,
  withUnixLineEndings,
} from '../../core/text/encoding.ts';
import { lineNumbers } from '../../core/text/line-numbers.ts';
import type { ConfigTexts } from '../../model/product/parsed-setting.ts';
import { asIfDeployed } from './as-if-deployed.ts';
import {
  controlCharacters,
  lookalikeCharacters,
  type TextProblem,
  withAsciiLookalikes,
  withoutComments,
} from './lookalike-characters.ts';
import { undeployableProblems } from './undeployable.ts';
import { withoutWrappedSecrets } from './wrapped-secrets.ts';

/** Larger than any real configuration. Bigger input is probably a log or a dump. */
export const MAX_BYTES_PER_FOLDER = 4 * 1024 * 1024;
export const MAX_LINES_PER_FILE = 10_000;
export const MAX_FILES_PER_FOLDER = 1_000;

/**
 * Reads a folder of the user's configuration files, or several folders as layers. If two files have
 * the same path, the later one wins.
 */
export function configTexts(layers: string | readonly string[]): ConfigTexts {
  const paths = new Map(
    [layers].flat().flatMap((folder) => {
      const names = filesIn(folder);
      assertFolderSize(folder, names);
      return names.map((name) => [name, join(folder, name)] as const);
    }),
  );
  return collectProblems(
    () => new Map([...paths].map(([name, path]) => [name, readFolderFile(path)])),
  );
}

const SETTINGS = new Set(['.conf', '.cnf', '.cfg', '.config', '.ini']);

/**
 * Reads a file of a configuration folder. Scripts and web pages may contain any character.
 */
export const readFolderFile = (path: string): string =>
  SETTINGS.has(extname(path)) ? readConfig(path) : readProductFile(path);

/**
 * Reads one configuration file, and removes secrets that ended up on a line of their own. It
 * reports Unicode look-alikes of spaces, quotes and dashes, because products read them as ordinary
 * letters. For the same reason, only comments may be in an unknown encoding.
 */
export function readConfig(path: string): string {
  const text = readProductFile(path);
  if (withoutComments(text).some((line) => line.match(RAW_BYTE)))
    return notUnicode(path, bytesOf(path));
  const odd = lookalikeCharacters(text);
  reportBadCharacters(path, [...undeployableProblems(text), ...odd]);
  // Continue after reporting a problem, to find the remaining ones too.
  const cleaned = asIfDeployed(odd.length === 0 ? text : withAsciiLookalikes(text));
  return withoutWrappedSecrets(cleaned);
}

/** Reads a text file that only Blackstart reads, such as a scenario. It must be in Unicode. */
export function readText(path: string): string {
  const bytes = bytesOf(path);
  const text = checked(path, withUnixLineEndings(decodeText(bytes)));
  return text === '' || isUnicode(bytes) ? text : notUnicode(path, bytes);
}

/** Reads a text file that a product will get. It keeps its bytes in any encoding. */
export const readProductFile = (path: string): string =>
  checked(path, decodeForProduct(bytesOf(path)));

/** Reports a file that is too long or no text. It then counts as empty. */
function checked(path: string, text: string): string {
  const lines = text.split('\n').length;
  if (lines > MAX_LINES_PER_FILE) {
    reportProblem(
      new UsageError(`${path}: expected at most ${MAX_LINES_PER_FILE} lines, found ${lines}`, {
        hint: 'Remove parts that your change does not affect from both configurations, such as some proxies, rules or lists.',
      }),
    );
    return '';
  }
  const controls = controlCharacters(text);
  reportBadCharacters(path, controls);
  return controls.length === 0 ? text : '';
}

function notUnicode(path: string, bytes: Buffer): '' {
  const lines = withUnixLineEndings(decodeText(bytes)).split('\n');
  const invalid = lines.flatMap((line, index) => (line.includes('\ufffd') ? [index + 1] : []));
  reportProblem(
    new UsageError(`${path} ${lineNumbers(invalid)}: expected text in UTF-8`, {
      hint: 'Convert it, for example: iconv --from-code=WINDOWS-1252 --to-code=UTF-8 FILE > converted',
    }),
  );
  return '';
}

function reportBadCharacters(path: string, signs: readonly TextProblem[]): void {
  for (const { message, hint } of signs) {
    reportProblem(new UsageError(`${path} ${message}`, { hint }));
  }
}

/** Files with passwords are often readable only by their service's user. */
function bytesOf(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (cause) {
    if (codeOf(cause) === 'EACCES') reportProblem(notReadable(path, cause));
    else if (isLink(path)) reportProblem(brokenLink(path, cause));
    else throw cause;
    return Buffer.alloc(0);
  }
}

export const notReadable = (path: string, cause?: unknown): UsageError =>
  new UsageError(`${path} is not readable: permission denied`, {
    hint: 'Use a copy that you own, or run this as a user that can read the file.',
    cause,
  });

export const brokenLink = (path: string, cause?: unknown): UsageError =>
  new UsageError(`${path}: broken symbolic link`, {
    hint: 'Use the file itself (cp -L follows links when it copies), or remove the link.',
    cause,
  });

const isLink = (path: string): boolean =>
  lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => !entry.isDirectory())
    .map(({ parentPath, name }) => join(parentPath, name).slice(join(folder, '/').length));

/** Rejects a folder that is too large to be configuration, before any file is read. */
export function assertFolderSize(folder: string, names: readonly string[]): void {
  const bytes = sum(names, (name) => sizeOf(join(folder, name)));
  if (bytes <= MAX_BYTES_PER_FOLDER) return;
  const found = `${(bytes / 1024 / 1024).toFixed(1)} MB`;
  throw tooLarge(`${folder}: expected at most 4 MB of configuration, found ${found}`);
}

/** Rejects a folder that has too many files to be configuration, before any file is read. */
export function assertFewFiles(folder: string, names: readonly string[]): void {
  if (names.length <= MAX_FILES_PER_FOLDER) return;
  throw tooLarge(
    `${folder}: expected at most ${MAX_FILES_PER_FOLDER} configuration files, found ${names.length}`,
  );
}

/** An inaccessible file counts as empty here. The error is reported when the file is read. */
function sizeOf(path: string): number {
  try {
    return statSync(path).size;
  } catch {
    return 0;
  }
}

const tooLarge = (message: string): UsageError =>
  new UsageError(message, { hint: 'Use a folder that contains only configuration files.' });

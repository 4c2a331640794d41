import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { HarnessError, messageOf, UsageError } from './errors.ts';
import { fromHere, ownPlaceIn, ownPlaceOf } from './own-place.ts';

/**
 * Imports a file of somebody's own project, such as a suite.
 *
 * @throws UsageError with the file and line of a mistake in it, or in what it imports
 */
export async function importOwnFile(path: string): Promise<Record<string, unknown>> {
  try {
    return await import(pathToFileURL(resolve(path)).href);
  } catch (cause) {
    if (cause instanceof HarnessError) throw cause;
    const { what, place, hint } = notFound(cause) ?? {
      what: messageOf(cause),
      place: ownPlaceOf(cause) ?? placeByNode(path, cause),
      hint: hintFor(cause),
    };
    throw new UsageError(`${place ?? fromHere(resolve(path))}: ${what}`, { hint, cause });
  }
}

/** What V8 says of a module that is read as CommonJS, as in every project that `npm init` has made. */
const NO_MODULE = /outside a module|^Unexpected token 'export'/;

function hintFor(thrown: unknown): string {
  if (!(thrown instanceof SyntaxError)) return 'Mend it there: nothing was started.';
  return NO_MODULE.test(thrown.message) && isCommonJs(thrown)
    ? 'Node takes it for CommonJS, by its package.json. Run `npm pkg set type=module`, or put a package.json with {"type": "module"} into the folder of the file.'
    : 'Mend it there, or at the end of the line before: a comma or a bracket may be missing.';
}

/** In a module, too, an `export` is unexpected behind an open bracket. */
const isCommonJs = ({ stack = '' }: SyntaxError): boolean => stack.includes('modules/cjs/');

/**
 * Node tells where the syntax of JavaScript is wrong only when it ends with that error. Nothing of the file runs then,
 * as the whole of it and of what it imports is read before.
 */
function placeByNode(path: string, thrown: unknown): string | undefined {
  if (!(thrown instanceof SyntaxError)) return undefined;
  const { stderr } = spawnSync(process.execPath, [resolve(path)], {
    encoding: 'utf8',
    timeout: 10_000,
  });
  return ownPlaceIn(stderr);
}

/** A package or a file that is not there, by the line that imports it. */
function notFound(thrown: unknown) {
  const [, what = '', name = '', importer = ''] =
    /^(Cannot find \w+ '(.+)') imported from (.+)$/.exec(messageOf(thrown)) ?? [];
  if (!existsSync(importer)) return undefined;
  const line = readFileSync(importer, 'utf8')
    .split('\n')
    .findIndex((text) => /\b(?:from|import)\b/.test(text) && text.includes(basename(name)));
  return {
    what,
    place: `${fromHere(importer)}${line < 0 ? '' : `:${line + 1}`}`,
    hint: name.startsWith('/')
      ? "Correct its path, with the ending of the file's name, as in './own.ts'."
      : `npm install ${name}, or correct its name.`,
  };
}

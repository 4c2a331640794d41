import { existsSync, readFileSync } from 'node:fs';
import nodeModule, { type ModuleHooks } from 'node:module';
import { basename, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { HarnessError, messageOf, UsageError } from '../errors/errors.ts';
import { displayPath, userLocationIn, userLocationOf } from '../errors/stack-traces.ts';
import { packageFolder } from '../package-folder.ts';
import { runProgramSync } from '../run-program.ts';

/**
 * Imports a file of the user's project, such as a suite.
 *
 * @throws UsageError with the file and line of a mistake in it, or in what it imports
 */
export async function importUserFile(path: string): Promise<Record<string, unknown>> {
  if (hooks === undefined && !resolve(path).startsWith(packageFolder + sep))
    hooks = provideOwnPackage();
  try {
    return await import(pathToFileURL(resolve(path)).href);
  } catch (cause) {
    if (cause instanceof HarnessError) throw cause;
    const { what, place, hint } = notFound(cause) ?? {
      what: messageOf(cause),
      place: userLocationOf(cause) ?? placeByNode(path, cause),
      hint: hintFor(cause),
    };
    throw new UsageError(`${place ?? displayPath(resolve(path))}: ${what}`, { hint, cause });
  }
}

let hooks: ModuleHooks | undefined;

/**
 * Makes `import 'blackstart'` mean the running copy. Node does not search global packages, and a second
 * copy would have its own list of products.
 */
const provideOwnPackage = (): ModuleHooks =>
  nodeModule.registerHooks({
    resolve: (name, context, next) =>
      next(
        name,
        /^blackstart(\/|$)/.test(name) ? { ...context, parentURL: import.meta.url } : context,
      ),
  });

/**
 * V8's errors for an ES module that is loaded as CommonJS, which is the default in projects from
 * `npm init`.
 */
const NO_MODULE = /outside a module|^Unexpected token 'export'/;

function hintFor(thrown: unknown): string {
  if (!(thrown instanceof SyntaxError)) return 'Fix the error in that file. Nothing was started.';
  return NO_MODULE.test(thrown.message) && isCommonJs(thrown)
    ? 'Node loads the file as CommonJS because of its package.json. Run `npm pkg set type=module`, or put a package.json with {"type": "module"} into the folder of the file.'
    : 'Fix that line or the end of the previous line: a comma or a bracket may be missing.';
}

/**
 * Checks the loader, because an `export` after an unclosed bracket is unexpected in an ES module
 * too.
 */
const isCommonJs = ({ stack = '' }: SyntaxError): boolean => stack.includes('modules/cjs/');

/**
 * Node.js prints the location of a JavaScript syntax error only when it exits with that error.
 * Starting the file is safe: it and its imports are parsed before any of them runs.
 */
function placeByNode(path: string, thrown: unknown): string | undefined {
  if (!(thrown instanceof SyntaxError)) return undefined;
  const { stderr } = runProgramSync(process.execPath, [resolve(path)], {
    timeout: 10_000,
  });
  return userLocationIn(stderr);
}

/** Describes a missing package or file, with the line that imports it. */
function notFound(thrown: unknown) {
  const [, what = '', name = '', importer = ''] =
    /^(Cannot find \w+ '(.+)') imported from (.+)$/.exec(messageOf(thrown)) ?? [];
  if (!existsSync(importer)) return undefined;
  const line = readFileSync(importer, 'utf8')
    .split('\n')
    .findIndex((text) => /\b(?:from|import)\b/.test(text) && text.includes(basename(name)));
  return {
    what,
    place: `${displayPath(importer)}${line < 0 ? '' : `:${line + 1}`}`,
    hint: name.startsWith('/')
      ? "Correct the path and include the file extension, as in './own.ts'."
      : process.env['BLACKSTART_BESIDE'] === 'copy'
        ? 'Docker is on another host, which gets no node_modules. Import only blackstart and your own files (docs/guides/hosts.md).'
        : 'Correct its name, or add the package to the dependencies of your project.',
  };
}

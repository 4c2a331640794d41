import { createRequire } from 'node:module';
import type { Options, Result } from 'execa';

/**
 * Loads execa, which starts every child process. That takes 100 ms, and most commands start none. `require` lets
 * synchronous code wait for it too.
 */
export const loadExeca = (): typeof import('execa') => createRequire(import.meta.url)('execa');

type Given = Pick<
  Options,
  | 'env'
  | 'reject'
  | 'input'
  | 'cancelSignal'
  | 'forceKillAfterDelay'
  | 'cwd'
  | 'timeout'
  | 'killSignal'
  | 'inputFile'
> & { readonly stdout?: { readonly file: string }; readonly buffer?: { readonly stdout: boolean } };

/** Runs a program on this host until it exits. */
export const runProgram = async (
  program: string,
  args: readonly string[],
  options: Given = {},
): Promise<Result<Given>> => loadExeca().execa(program, args, options);

/** The output of a program, without its last newline. Undefined if the program is missing or fails. */
export function programOutput(
  program: string,
  args: readonly string[],
  options: Pick<Options, 'cwd' | 'env'> = {},
): string | undefined {
  const { failed, stdout } = loadExeca().execaSync(program, args, { ...options, reject: false });
  return failed ? undefined : stdout;
}

/** The options of a daemon that outlives this process, and writes to an open file. */
export function detachedWithLog(descriptor: number): Options {
  // execa's types allow only the descriptors of the standard streams.
  const log = descriptor as 1;
  return { detached: true, stdio: ['ignore', log, log], reject: false };
}

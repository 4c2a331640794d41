import { createRequire } from 'node:module';
import type { Options, Result, SyncOptions } from 'execa';
import { interruptedBy } from './async/signals.ts';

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

/**
 * Runs a program on this host, and blocks until it exits. Its failure is returned.
 *
 * @throws HarnessError if Ctrl-C has ended it, which this process cannot hear while it is blocked
 */
export function runProgramSync(
  program: string,
  args: readonly string[],
  options: GivenSync = {},
): Ended {
  const result = loadExeca().execaSync(program, args, { ...options, reject: false });
  if (result.signal === 'SIGINT' || result.exitCode === AFTER_SIGINT) throw interruptedBy('SIGINT');
  return { ...result, stderr: result.stderr ?? '' };
}

interface Ended {
  readonly failed: boolean;
  readonly exitCode?: number | undefined;
  readonly signal?: string | undefined;
  readonly stdout: string;
  readonly stderr: string;
  /** Why it could not be started. */
  readonly originalMessage?: string | undefined;
}

/** The exit code of a program that has handled SIGINT, such as Compose. */
const AFTER_SIGINT = 130;

type GivenSync = Pick<
  SyncOptions,
  'cwd' | 'env' | 'extendEnv' | 'input' | 'maxBuffer' | 'timeout' | 'stripFinalNewline'
> & { readonly stderr?: 'inherit' };

/** The output of a program, without its last newline. Undefined if the program is missing or fails. */
export function programOutput(
  program: string,
  args: readonly string[],
  options: Pick<Options, 'cwd' | 'env'> = {},
): string | undefined {
  const { failed, stdout } = runProgramSync(program, args, options);
  return failed ? undefined : stdout;
}

/** The options of a daemon that outlives this process, and writes to an open file. */
export function detachedWithLog(descriptor: number): Options {
  // execa's types allow only the descriptors of the standard streams.
  const log = descriptor as 1;
  return { detached: true, stdio: ['ignore', log, log], reject: false };
}

import type { Options, Result } from 'execa';

type Given = Pick<
  Options,
  | 'env'
  | 'reject'
  | 'input'
  | 'cancelSignal'
  | 'forceKillAfterDelay'
  | 'cwd'
  | 'timeout'
  | 'inputFile'
> & { readonly stdout?: { readonly file: string }; readonly buffer?: { readonly stdout: boolean } };

/**
 * Runs a program on this host until it exits. execa is loaded lazily, because most commands run
 * none.
 */
export async function runProgram(
  program: string,
  args: readonly string[],
  options: Given = {},
): Promise<Result<Given>> {
  const { execa } = await import('execa');
  return execa(program, args, options);
}

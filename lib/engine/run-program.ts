import type { Options, Result } from 'execa';

type Given = Pick<Options, 'env' | 'reject'>;

/** Runs a program of this host to its end. execa is loaded for the first: most commands start none. */
export async function runProgram(
  program: string,
  args: readonly string[],
  options: Given = {},
): Promise<Result<Given>> {
  const { execa } = await import('execa');
  return execa(program, args, options);
}

import { join } from 'node:path';
import { packageFolder } from '../../core/package-folder.ts';
import { loadExeca } from '../../core/run-program.ts';
import { printedErrorIn } from '../../core/text/describe-error.ts';
import { exitCodes } from '../../judge/verdict/verdict.ts';

export interface CallOptions {
  /** Stops the command like Ctrl-C: it heals its faults and removes what it started. */
  readonly signal: AbortSignal;
  /** Called with each line of standard error. */
  readonly onProgress: (line: string) => void;
}

export interface CommandOutput {
  readonly exitCode: number;
  readonly output: string;
  /** The last lines of standard error, with the whole error that ended the command. */
  readonly stderrTail: string;
}

export type CallCommand = (args: readonly string[], options: CallOptions) => Promise<CommandOutput>;

const LAST_LINES = 12;

/**
 * Runs the command line as a child process, without a shell. It can do only what a user could do.
 */
export const callCommand: CallCommand = async (args, { signal, onProgress }) => {
  signal.throwIfAborted();
  const script = join(packageFolder, 'bin', 'blackstart.js');
  const child = loadExeca().execa(process.execPath, [script, ...args], {
    stdin: 'ignore',
    // Do not install Docker by default: there is no terminal to ask for permission on.
    env: { BLACKSTART_INSTALL_ENGINE: '0', ...process.env, NO_COLOR: '1' },
    cancelSignal: signal,
    killSignal: 'SIGINT',
    forceKillAfterDelay: false,
    reject: false,
  });
  const lines: string[] = [];
  for await (const line of child.iterable({ from: 'stderr' })) {
    lines.push(line);
    onProgress(line);
  }
  const { exitCode = exitCodes.error, stdout = '' } = await child;
  const errorLines = printedErrorIn(lines.join('\n'))?.split('\n').length ?? 0;
  const stderrTail = lines.slice(-LAST_LINES - errorLines).join('\n');
  return { exitCode, output: stdout.trimEnd(), stderrTail };
};

import type { Readable, Writable } from 'node:stream';
import { finished } from 'node:stream/promises';
import type Docker from 'dockerode';
import { messageOf, UsageError } from '../../../core/errors/errors.ts';
import { createExec } from './own-sync.ts';

/** The streams of the user or script that uses the shell. */
export interface ShellStreams {
  readonly stdin: Readable;
  readonly stdout: Writable;
  readonly stderr: Writable;
  /** Returns the current size of the terminal; undefined if there is none. */
  readonly terminal: (() => { readonly columns: number; readonly rows: number }) | undefined;
  /** Calls back when the terminal is resized. */
  readonly onResize?: (listener: () => void) => void;
}

/** Runs a command in a container, attached to these streams. Resolves to its exit code. */
export async function runShell(
  container: Docker.Container,
  command: readonly string[],
  { stdin, stdout, stderr, terminal, onResize }: ShellStreams,
): Promise<number> {
  const process = await createExec(container, {
    Cmd: [...command],
    AttachStdin: true,
    AttachStdout: true,
    AttachStderr: true,
    Tty: terminal !== undefined,
  }).catch((cause: unknown) => {
    throw new UsageError(`expected a running service: ${messageOf(cause)}`, {
      hint: 'blackstart status shows the active faults; blackstart heal ends them.',
      cause,
    });
  });
  const stream = await process.start({ hijack: true, stdin: true, Tty: terminal !== undefined });
  const resize = () => {
    if (terminal === undefined) return;
    const { columns, rows } = terminal();
    process.resize({ w: columns, h: rows }).catch(() => 'it has ended');
  };
  resize();
  onResize?.(resize);
  if (terminal === undefined) container.modem.demuxStream(stream, stdout, stderr);
  else stream.pipe(stdout, { end: false });
  stdin.pipe(stream);
  await finished(stream, { writable: false }).catch(() => 'Docker closed it');
  stdin.unpipe(stream);
  const { ExitCode: code } = await process.inspect();
  return code ?? 0;
}

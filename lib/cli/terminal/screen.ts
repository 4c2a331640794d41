import { createWriteStream } from 'node:fs';
import type { WriteStream } from 'node:tty';

/** A terminal with asynchronous writes. */
export interface Screen {
  readonly columns: number;
  readonly rows: number;
  /** Whether the terminal has accepted all output so far. */
  isIdle(): boolean;
  write(text: string): void;
  /** Resolves when the terminal has accepted all output. */
  flushed(): Promise<void>;
}

/**
 * Wraps a terminal so that writes happen on another thread. Node writes to terminals synchronously,
 * so a stopped (Ctrl-S) or slow terminal would block the thread that measures.
 */
export function screenOf(terminal: WriteStream & { readonly fd: number }): Screen {
  const paper = createWriteStream('', { fd: terminal.fd, autoClose: false });
  let isGone = false;
  // A closed terminal must not abort the run.
  paper.on('error', () => {
    isGone = true;
  });
  return {
    get columns() {
      return terminal.columns;
    },
    get rows() {
      return terminal.rows;
    },
    isIdle: () => !isGone && paper.writableLength === 0,
    write: (text) => {
      if (!isGone) paper.write(text);
    },
    flushed: () =>
      new Promise((resolve) => {
        if (isGone) resolve();
        else paper.write('', () => resolve());
      }),
  };
}

import { monotonicClock } from '../../core/async/clock.ts';
import type { AppendedFile } from './appended-file.ts';

/** How long lines are buffered. A killed process loses at most this much of the file. */
const BUFFER_MS = 100;

/**
 * Buffers many lines into one write, because each write wakes a worker thread and then this thread
 * again.
 */
export function withBufferedWrites(file: AppendedFile): AppendedFile {
  let gathered = '';
  let cancel: (() => void) | undefined;
  let failure: unknown;
  const take = (): string => {
    const text = gathered;
    gathered = '';
    cancel?.();
    cancel = undefined;
    return text;
  };
  const flush = (): void => {
    try {
      file.append(take());
    } catch (error) {
      failure = error;
    }
  };
  return {
    append: (text) => {
      if (failure !== undefined) throw failure;
      gathered += text;
      cancel ??= monotonicClock.alarm(BUFFER_MS, flush);
    },
    appendAndSync: (text) => file.appendAndSync(take() + text),
    [Symbol.asyncDispose]: async () => {
      flush();
      await file[Symbol.asyncDispose]();
    },
  };
}

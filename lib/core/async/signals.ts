// A terminal sends Ctrl-C to the whole process group. So it also ends the programs that Blackstart is waiting for.
// Their failure can be known before the signal is, and says nothing about the project.

import { setImmediate } from 'node:timers/promises';
import { runInNewContext } from 'node:vm';
import { codeOf, HarnessError, messageOf } from '../errors/errors.ts';

export const ENDING_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** The error of a command that has got a signal. */
export const interruptedBy = (name: NodeJS.Signals): HarnessError =>
  new HarnessError('INTERRUPTED', `interrupted by ${name}`, {
    hint: 'Start it again; nothing was left behind.',
  });

let takers = 0;
let onUntaken: (() => void) | undefined;

/** Lets `listener` decide what these signals do, until the result is disposed of. */
export function takeSignals(
  names: readonly NodeJS.Signals[],
  listener: (name: NodeJS.Signals) => void,
): Disposable {
  const taken = new DisposableStack();
  takers += 1;
  for (const name of names) process.on(name, listener);
  taken.defer(() => {
    takers -= 1;
    for (const name of names) process.off(name, listener);
  });
  return taken;
}

/** Handles Ctrl-C whenever nothing has taken it. It replaces the listener that bin/blackstart.js has while it loads. */
export function onUntakenCtrlC(listener: () => void): void {
  const earlier = process.listeners('SIGINT');
  onUntaken = listener;
  process.on('SIGINT', () => takers === 0 && listener());
  for (const one of earlier) process.off('SIGINT', one);
}

/** Waits until a signal that came while the process was computing has been handled. */
export const signalsHandled = (): Promise<void> => setImmediate().then(() => setImmediate());

/** Throws the reason of an abort, also if its signal came while the process was computing. */
export async function throwIfInterrupted(signal: AbortSignal | undefined): Promise<void> {
  if (signal === undefined) return;
  await signalsHandled();
  signal.throwIfAborted();
}

/** What to report for an error. After an abort, that is the abort's reason, and any failure to clean up. */
export async function unlessInterrupted(
  error: unknown,
  signal: AbortSignal | undefined,
): Promise<unknown> {
  if (signal === undefined) return error;
  await signalsHandled();
  // The step that was interrupted may know a better next step.
  if (!signal.aborted || codeOf(error) === 'INTERRUPTED') return error;
  if (!(error instanceof SuppressedError)) return signal.reason;
  const message = messageOf(new SuppressedError(error.error, signal.reason));
  return new HarnessError('INTERRUPTED', message, {
    hint: '`blackstart clean` removes what is left.',
    cause: error,
  });
}

/**
 * Runs a long computation, which would keep a listener from hearing Ctrl-C. If nothing has taken that signal, it ends
 * the computation at once, and no `finally` in it runs. So it must write nothing.
 */
export async function interruptibly<T>(compute: () => T): Promise<T> {
  if (onUntaken === undefined || takers > 0) return compute();
  // Node.js drops a signal that it has not handled yet when it starts to watch for one.
  await signalsHandled();
  try {
    return runInNewContext('compute()', { compute }, { breakOnSigint: true, displayErrors: false });
  } catch (error) {
    if (Object(error).code !== 'ERR_SCRIPT_EXECUTION_INTERRUPTED') throw error;
    onUntaken();
    throw interruptedBy('SIGINT');
  }
}

import {
  ENDING_SIGNALS,
  interruptedBy,
  onUntakenCtrlC,
  takeSignals,
} from '../core/async/signals.ts';

/** An AbortSignal that process signals trigger. */
export interface Interruption extends Disposable {
  readonly signal: AbortSignal;
}

/** A signal to the process group arrives twice: directly, and forwarded by the parent. */
const SAME_SIGNAL_MS = 1_000;
const ERROR = 3;

const controller = new AbortController();
let firstAt = Number.NEGATIVE_INFINITY;

const isSameSignal = (): boolean => performance.now() - firstAt <= SAME_SIGNAL_MS;

/** Aborted once the command has been interrupted. It stays so for all later steps. */
export const interrupted: AbortSignal = controller.signal;

/**
 * Turns the first SIGINT, SIGTERM or SIGHUP into an abort, so that a run undoes what it did and
 * reports what it saw. The second one ends the process; the next command then cleans up.
 *
 * @param say shows a message to the user immediately
 */
export function onInterruption(
  say = (text: string): void => console.error(`\n${text}`),
): Interruption {
  const taken = takeSignals(ENDING_SIGNALS, (name) => {
    if (isSameSignal()) return;
    if (interrupted.aborted) process.exit(ERROR);
    firstAt = performance.now();
    say(
      `interrupted by ${name}: undoing faults and cleaning up; repeat the signal to stop immediately`,
    );
    controller.abort(interruptedBy(name));
  });
  return { signal: interrupted, [Symbol.dispose]: () => taken[Symbol.dispose]() };
}

/** Lets Ctrl-C end the process at once whenever it has nothing to undo. */
export function exitOnCtrlC(): void {
  onUntakenCtrlC(() => {
    if (isSameSignal()) return;
    console.error('\nblackstart: interrupted by SIGINT');
    process.exit(ERROR);
  });
}

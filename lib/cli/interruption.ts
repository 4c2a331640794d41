import { HarnessError } from '../core/errors/errors.ts';

/** An AbortSignal that process signals trigger. */
export interface Interruption extends Disposable {
  readonly signal: AbortSignal;
}

/** A signal to the process group arrives twice: directly, and forwarded by the parent. */
const SAME_SIGNAL_MS = 1_000;

/**
 * Turns the first SIGINT, SIGTERM or SIGHUP into an abort, so that a run undoes what it did and
 * reports what it saw. The second one ends the process; the next command then cleans up.
 *
 * @param say shows a message to the user immediately
 */
export function onInterruption(
  say = (text: string): void => console.error(`\n${text}`),
): Interruption {
  const controller = new AbortController();
  let firstAt = 0;
  const interrupt = (name: NodeJS.Signals) => {
    if (controller.signal.aborted) {
      if (performance.now() - firstAt > SAME_SIGNAL_MS) process.exit(3);
      return;
    }
    firstAt = performance.now();
    say(`${name}: undoing faults and cleaning up; repeat the signal to stop immediately`);
    controller.abort(
      new HarnessError('INTERRUPTED', `the run was interrupted by ${name}`, {
        hint: 'Start it again; nothing was left behind.',
      }),
    );
  };
  const names = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const name of names) process.on(name, interrupt);
  return {
    signal: controller.signal,
    [Symbol.dispose]: () => {
      for (const name of names) process.off(name, interrupt);
    },
  };
}

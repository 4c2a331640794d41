import { once } from 'node:events';
import { Command } from 'commander';
import { HarnessError, messageOf, UsageError } from '../core/errors.ts';
import type { Guide } from '../gate/run/guide.ts';
import { obeyOrder } from '../gate/run/obey-order.ts';
import type { TrialNext, TrialStart, TrialWord } from '../gate/run/trial-order.ts';
import { onInterruption } from './interruption.ts';

/** `blackstart trial`: one run of a gate. Internal: `gate` starts it as a child process. */
export function trialCommand(): Command {
  return new Command('trial').action(async () => {
    if (process.send === undefined) {
      throw new UsageError('trial: expected to be started by `blackstart gate`', {
        hint: 'To run one scenario, use blackstart run <scenario>.',
      });
    }
    // If the gate is killed, stop this run and undo its faults.
    const desert = () => process.kill(process.pid, 'SIGTERM');
    process.once('disconnect', desert);
    using interruption = onInterruption(() => {});
    const [order]: TrialStart[] = await once(process, 'message');
    if (order === undefined) return;
    const { signal } = interruption;
    const last = await obeyOrder(order, parentAsGuide(order, signal), signal).then(
      (trial): TrialWord => ({ says: 'ended', trial }),
      failed,
    );
    await say(last);
    process.off('disconnect', desert);
  });
}

const parentAsGuide = ({ repeats }: TrialStart, signal: AbortSignal): Guide => ({
  repeats,
  next: async () => {
    const answered = once(process, 'message', { signal }).catch(() =>
      Promise.reject(signal.reason),
    );
    const [[answer]]: [TrialNext[], unknown] = await Promise.all([
      answered,
      say({ says: 'ready' }),
    ]);
    return answer?.next;
  },
  onSample: (sample) => void say({ says: 'sample', sample }),
  onRoom: () => void say({ says: 'room' }),
  onActivity: (activity) => void say({ says: 'progress', activity }),
});

/** Sends a message to the parent. Resolves when it is sent or the parent is gone. */
const say = (word: TrialWord): Promise<void> =>
  new Promise((resolve) => {
    process.send?.(word, undefined, undefined, () => resolve());
  });

const failed = (error: unknown): TrialWord => ({
  ...{ says: 'failed', message: messageOf(error) },
  ...(error instanceof HarnessError
    ? { code: error.code, hint: error.hint }
    : { code: 'UNEXPECTED', hint: 'This is a bug in Blackstart; please report it.' }),
});

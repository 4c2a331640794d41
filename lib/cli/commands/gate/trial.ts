import { once } from 'node:events';
import { Command } from 'commander';
import { UsageError } from '../../../core/errors/errors.ts';
import { describeError } from '../../../core/text/describe-error.ts';
import { executeTrial } from '../../../features/gate/run/execute-trial.ts';
import type { TrialControl } from '../../../features/gate/run/trial-control.ts';
import type {
  TrialMessage,
  TrialNext,
  TrialStart,
} from '../../../features/gate/run/trial-messages.ts';
import { onInterruption } from '../../interruption.ts';

/** `blackstart trial`: one run of a gate. Internal: `gate` starts it as a child process. */
export function trialCommand(): Command {
  return new Command('trial').action(async () => {
    if (process.send === undefined) {
      throw new UsageError('trial: expected to be started by `blackstart gate`', {
        hint: 'To run one scenario, use blackstart run <scenario>.',
      });
    }
    // If the gate is killed, stop this run and undo its faults.
    const stopWithParent = () => process.kill(process.pid, 'SIGTERM');
    process.once('disconnect', stopWithParent);
    using interruption = onInterruption(() => {});
    const [request]: TrialStart[] = await once(process, 'message');
    if (request === undefined) return;
    const { signal } = interruption;
    const last = await executeTrial(request, parentAsControl(request, signal), signal).then(
      (trial): TrialMessage => ({ type: 'ended', trial }),
      (error: unknown): TrialMessage => ({ type: 'failed', ...describeError(error) }),
    );
    await sendToParent(last);
    process.off('disconnect', stopWithParent);
  });
}

const parentAsControl = ({ repeats }: TrialStart, signal: AbortSignal): TrialControl => ({
  repeats,
  next: async () => {
    const answered = once(process, 'message', { signal }).catch(() =>
      Promise.reject(signal.reason),
    );
    const [[answer]]: [TrialNext[], unknown] = await Promise.all([
      answered,
      sendToParent({ type: 'ready' }),
    ]);
    return answer?.next;
  },
  onSample: (sample) => void sendToParent({ type: 'sample', sample }),
  onRoom: () => void sendToParent({ type: 'room' }),
  onCapacity: (pairs) => void sendToParent({ type: 'capacity', pairs }),
  onActivity: (activity) => void sendToParent({ type: 'progress', activity }),
});

/** Sends a message to the parent. Resolves when it is sent or the parent is gone. */
const sendToParent = (message: TrialMessage): Promise<void> =>
  new Promise((resolve) => {
    process.send?.(message, undefined, undefined, () => resolve());
  });

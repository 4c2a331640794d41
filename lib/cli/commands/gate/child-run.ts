import { once } from 'node:events';
import { Command } from 'commander';
import { UsageError } from '../../../core/errors/errors.ts';
import { takeWriteError } from '../../../core/errors/write-errors.ts';
import { describeError } from '../../../core/text/describe-error.ts';
import { executeRun } from '../../../gate/run/execute-run.ts';
import type { RunControl, RunMessage, RunNext, RunStart } from '../../../gate/run/run-control.ts';
import type { ProcessMessage, RecordRequest, RecordUpdate } from '../../../run/own-process.ts';
import { onInterruption } from '../../interruption.ts';
import { recordForParent } from '../run/shared-host.ts';

/** `blackstart trial`: one run. Internal: `gate` and `run` start it as a child process. */
export function childRunCommand(): Command {
  return new Command('trial').action(async () => {
    if (process.send === undefined) {
      throw new UsageError('trial: expected to be started by `blackstart gate`', {
        hint: 'To run one scenario, use blackstart run <scenario>.',
      });
    }
    // If the parent is killed, stop this run and undo its faults.
    const stopWithParent = () => process.kill(process.pid, 'SIGTERM');
    process.once('disconnect', stopWithParent);
    using interruption = onInterruption(() => {});
    const [request]: (RunStart | RecordRequest)[] = await once(process, 'message');
    if (request === undefined) return;
    const { signal } = interruption;
    const work =
      'key' in request
        ? executeRun(request, parentAsControl(request, signal), signal)
        : recordForParent(request, (update) => void sendToParent(update), signal);
    await work.then(
      (result) => {
        const error = takeWriteError();
        return send({ type: 'ended', result, writeError: error && describeError(error) });
      },
      (error: unknown) => send({ type: 'failed', ...describeError(error) }),
    );
    process.off('disconnect', stopWithParent);
  });
}

const parentAsControl = ({ repeats }: RunStart, signal: AbortSignal): RunControl => ({
  repeats,
  next: async () => {
    const answered = once(process, 'message', { signal }).catch(() =>
      Promise.reject(signal.reason),
    );
    const [[answer]]: [RunNext[], unknown] = await Promise.all([
      answered,
      sendToParent({ type: 'ready' }),
    ]);
    return answer?.next;
  },
  onSample: (sample) => void sendToParent({ type: 'sample', sample }),
  onRoom: () => void sendToParent({ type: 'room' }),
  onCapacity: (pairs, ifAlone) => void sendToParent({ type: 'capacity', pairs, ifAlone }),
  onActivity: (activity) => void sendToParent({ type: 'progress', activity }),
});

const sendToParent = (update: RunMessage | RecordUpdate): Promise<void> =>
  send({ type: 'update', update });

/** Sends a message to the parent. Resolves when it is sent or the parent is gone. */
const send = (message: ProcessMessage<unknown, unknown>): Promise<void> =>
  new Promise((resolve) => {
    process.send?.(message, undefined, undefined, () => resolve());
  });

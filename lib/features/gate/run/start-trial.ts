import { fork } from 'node:child_process';
import { join } from 'node:path';
import { HarnessError, receivedError } from '../../../core/errors/errors.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import type { GateTrial } from '../verdict/trial.ts';
import type { TrialControl } from './trial-control.ts';
import type { TrialMessage, TrialNext, TrialRequest, TrialStart } from './trial-messages.ts';

export interface StartTrialOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly control: TrialControl;
  /** Aborts the run. It cleans up before it ends. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Executes a run in a child process. Two runs in one process would delay each other: while one
 * analyses its history, the other could send no requests to its cluster. Each process also measures
 * its own lateness.
 */
export async function startTrial(
  request: TrialRequest,
  { env, control, signal }: StartTrialOptions,
): Promise<GateTrial> {
  const child = fork(join(packageFolder, 'bin', 'blackstart.js'), ['trial'], {
    env: { ...env },
    execArgv: [],
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  const errors: string[] = [];
  child.stderr?.on('data', (text) => errors.push(String(text)));
  // A process that has ended meanwhile is reported by `close`.
  const send = (message: TrialStart | TrialNext) => child.send(message, () => {});
  const interrupt = () => child.kill('SIGINT');
  signal?.addEventListener('abort', interrupt, { once: true });
  try {
    return await new Promise<GateTrial>((resolve, reject) => {
      child.on('message', (message: TrialMessage) => {
        if (message.type === 'progress') control.onActivity(message.activity);
        if (message.type === 'room') control.onRoom();
        if (message.type === 'capacity') control.onCapacity?.(message.pairs);
        if (message.type === 'sample') control.onSample(message.sample);
        if (message.type === 'ready') control.next().then((next) => send({ next }), reject);
        if (message.type === 'ended') resolve(message.trial);
        if (message.type === 'failed') reject(receivedError(message));
      });
      child.once('error', reject);
      child.once('close', (code, by) => {
        // A process that was interrupted while loading its code has nothing to clean up or report.
        if (signal?.aborted === true) reject(signal.reason);
        else reject(processDiedError(by ?? `code ${code}`, errors.join('').trim()));
      });
      send({ ...request, repeats: control.repeats });
    });
  } finally {
    signal?.removeEventListener('abort', interrupt);
  }
}

const processDiedError = (by: string, output: string): HarnessError =>
  new HarnessError('RUN_DIED', `the run’s process ended with ${by} and returned no result`, {
    hint: output === '' ? 'It printed no error.' : `It printed:\n${output}`,
  });

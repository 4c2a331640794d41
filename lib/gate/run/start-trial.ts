import { fork } from 'node:child_process';
import { join } from 'node:path';
import { HarnessError, UsageError } from '../../core/errors.ts';
import { packageFolder } from '../../core/package-folder.ts';
import type { Progress } from '../../core/progress.ts';
import type { GateTrial } from './trial.ts';
import type { TrialOrder, TrialWord } from './trial-order.ts';

export interface StartTrialOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly progress: Progress;
  readonly tellRoom: () => void;
  /** Ends the run, which undoes what it did and is over then. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Does a run in a process of its own. Two in one would hold each other up: while one judges what it saw, nobody would ask
 * the other one's cluster. And each tells how late it was itself.
 */
export async function startTrial(
  order: TrialOrder,
  { env, progress, tellRoom, signal }: StartTrialOptions,
): Promise<GateTrial> {
  const child = fork(join(packageFolder, 'bin', 'blackstart.js'), ['trial'], {
    ...{ env: { ...env }, execArgv: [], serialization: 'advanced' },
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  const errors: string[] = [];
  child.stderr?.on('data', (text) => errors.push(String(text)));
  const interrupt = () => child.kill('SIGINT');
  signal?.addEventListener('abort', interrupt, { once: true });
  try {
    return await new Promise<GateTrial>((resolve, reject) => {
      child.on('message', (word: TrialWord) => {
        if (word.says === 'progress') progress(word.activity, word.detail);
        if (word.says === 'room') tellRoom();
        if (word.says === 'ended') resolve(word.trial);
        if (word.says === 'failed') reject(failureOf(word));
      });
      child.once('error', reject);
      child.once('close', (code, by) => {
        // One that was interrupted while it loaded its code had nothing to undo, and to tell.
        if (signal?.aborted === true) reject(signal.reason);
        else reject(died(by ?? `code ${code}`, errors.join('').trim()));
      });
      child.send(order);
    });
  } finally {
    signal?.removeEventListener('abort', interrupt);
  }
}

function failureOf({ code, message, hint }: Extract<TrialWord, { says: 'failed' }>): HarnessError {
  return code === 'USAGE'
    ? new UsageError(message, { hint })
    : new HarnessError(code, message, { hint });
}

const died = (by: string, said: string): HarnessError =>
  new HarnessError('RUN_DIED', `the process of the run ended with ${by}, and without a result`, {
    hint: said === '' ? 'It said nothing.' : `It said:\n${said}`,
  });

import { fork } from 'node:child_process';
import { join } from 'node:path';
import { HarnessError, UsageError } from '../../core/errors.ts';
import { packageFolder } from '../../core/package-folder.ts';
import type { Guide } from './guide.ts';
import type { GateTrial } from './trial.ts';
import type { TrialNext, TrialOrder, TrialStart, TrialWord } from './trial-order.ts';

export interface StartTrialOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly guide: Guide;
  /** Ends the run, which undoes what it did and is over then. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Does a run in a process of its own. Two in one would hold each other up: while one judges what it saw, nobody would ask
 * the other one's cluster. And each tells how late it was itself.
 */
export async function startTrial(
  order: TrialOrder,
  { env, guide, signal }: StartTrialOptions,
): Promise<GateTrial> {
  const child = fork(join(packageFolder, 'bin', 'blackstart.js'), ['trial'], {
    ...{ env: { ...env }, execArgv: [], serialization: 'advanced' },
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
      child.on('message', (word: TrialWord) => {
        if (word.says === 'progress') guide.onActivity(word.activity);
        if (word.says === 'room') guide.onRoom();
        if (word.says === 'sample') guide.onSample(word.sample);
        if (word.says === 'ready') guide.next().then((next) => send({ next }), reject);
        if (word.says === 'ended') resolve(word.trial);
        if (word.says === 'failed') reject(failureOf(word));
      });
      child.once('error', reject);
      child.once('close', (code, by) => {
        // One that was interrupted while it loaded its code had nothing to undo, and to tell.
        if (signal?.aborted === true) reject(signal.reason);
        else reject(died(by ?? `code ${code}`, errors.join('').trim()));
      });
      send({ ...order, repeats: guide.repeats });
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

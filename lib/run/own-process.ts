import { join } from 'node:path';
import { HarnessError, receivedError } from '../core/errors/errors.ts';
import { postponeWriteError } from '../core/errors/write-errors.ts';
import { packageFolder } from '../core/package-folder.ts';
import { loadExeca } from '../core/run-program.ts';
import type { ErrorDescription } from '../core/text/describe-error.ts';
import type { Phase } from '../history/history.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import type { Environment } from '../platforms/docker/api/endpoint.ts';
import type { RecordedRun } from './record-run.ts';
import type { RunOptions } from './run-scenario.ts';

/** A message from the process of a run. It sends any number of `update`, and then one of the others. */
export type ProcessMessage<Update, Result> =
  | { readonly type: 'update'; readonly update: Update }
  | {
      readonly type: 'ended';
      readonly result: Result;
      readonly writeError?: ErrorDescription | undefined;
    }
  | ({ readonly type: 'failed' } & ErrorDescription);

export interface OwnProcessOptions<Update> {
  readonly env: Environment;
  /** Aborts the run. It cleans up before it ends. */
  readonly signal?: AbortSignal | undefined;
  /** If it returns a promise, the process gets its value as the answer. */
  readonly onUpdate: (update: Update) => Promise<object> | undefined;
}

/**
 * Has `blackstart trial` execute a run in a child process. Two runs in one process would delay each other: while one
 * analyses its history, the other could send no requests to its cluster. Each process also measures its own lateness.
 */
export async function inOwnProcess<Update, Result>(
  request: object,
  { env, signal, onUpdate }: OwnProcessOptions<Update>,
): Promise<Result> {
  signal?.throwIfAborted();
  const script = join(packageFolder, 'bin', 'blackstart.js');
  const { nodeChildProcess: child } = loadExeca().execa(process.execPath, [script, 'trial'], {
    env,
    extendEnv: false,
    ipc: true,
    stdio: ['ignore', 'ignore', 'pipe'],
    buffer: false,
    reject: false,
    // The child stops by itself if this process ends.
    cleanup: false,
  });
  const errors: string[] = [];
  child.stderr?.on('data', (text) => errors.push(String(text)));
  // A process that has ended meanwhile is reported by `close`.
  const send = (message: object) => child.send(message, () => {});
  const interrupt = () => child.kill('SIGINT');
  signal?.addEventListener('abort', interrupt, { once: true });
  try {
    return await new Promise<Result>((resolve, reject) => {
      child.on('message', (message: ProcessMessage<Update, Result>) => {
        if (message.type === 'update') onUpdate(message.update)?.then(send, reject);
        if (message.type === 'ended') {
          postponeWriteError(message.writeError && receivedError(message.writeError));
          resolve(message.result);
        }
        if (message.type === 'failed') reject(receivedError(message));
      });
      child.once('error', reject);
      child.once('close', (code, by) => {
        // A process that was interrupted while loading its code has nothing to clean up or report.
        if (signal?.aborted === true) reject(signal.reason);
        else reject(processDiedError(by ?? `code ${code}`, errors.join('').trim()));
      });
      send(request);
    });
  } finally {
    signal?.removeEventListener('abort', interrupt);
  }
}

const processDiedError = (by: string, output: string): HarnessError =>
  new HarnessError('RUN_DIED', `the run’s process ended with ${by} and returned no result`, {
    hint: output === '' ? 'It printed no error.' : `It printed:\n${output}`,
  });

/** What `recordInChild` sends to the child process. */
export interface RecordRequest
  extends Pick<
    RunOptions,
    'suites' | 'config' | 'profile' | 'versions' | 'seed' | 'reports' | 'recordsRenames'
  > {
  /** A scenario's name or file path. */
  readonly scenario: string;
}

export type RecordUpdate =
  | { readonly type: 'progress'; readonly activity: string; readonly detail: string | undefined }
  | { readonly type: 'note'; readonly text: string }
  | { readonly type: 'phase'; readonly phase: Phase }
  /** How many such clusters fit, if this one has been the only one. */
  | { readonly type: 'capacity'; readonly clusters: number };

/** Records a run in a child process, which loads the scenario by its file or name. */
export function recordInChild(
  { file, name }: Scenario,
  {
    suites,
    config,
    profile,
    versions,
    seed,
    recordsRenames,
    reports = 'reports',
    env = process.env,
    signal,
  }: RunOptions,
  onUpdate?: (update: RecordUpdate) => void,
): Promise<RecordedRun> {
  const request: RecordRequest = {
    scenario: file ?? name,
    suites,
    config,
    profile,
    versions,
    seed,
    recordsRenames,
    reports,
  };
  return inOwnProcess<RecordUpdate, RecordedRun>(request, {
    env,
    signal,
    onUpdate: (update) => void onUpdate?.(update),
  });
}

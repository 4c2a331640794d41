import { once } from 'node:events';
import { join } from 'node:path';
import { execa, type Subprocess } from 'execa';
import { monotonicClock } from '../../core/async/clock.ts';
import { eventually, type PollResult } from '../../core/async/eventually.ts';
import { HarnessError } from '../../core/errors/errors.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { unwrapped } from './unwrapped.ts';

/** The command line as a child process, for tests that interrupt or kill it. */
export interface SpawnedBlackstart {
  readonly child: Subprocess['nodeChildProcess'];
  /** Its exit code (null if a signal ended it) and its output on both streams. */
  readonly ended: Promise<{ readonly code: number | null; readonly output: string }>;
  /** Waits until the output contains this text. Rejects if the process exits first. */
  says(text: string): Promise<void>;
}

/**
 * The original environment, saved because connecting to Docker sets DOCKER_HOST for testcontainers.
 */
const environment = { ...process.env };

const OUTPUT_WITHIN_MS = 120_000;
const ENDS_WITHIN_MS = 300_000;

/** Starts the command line; one that hangs is killed after five minutes. */
export function spawnBlackstart(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): SpawnedBlackstart {
  const script = join(packageFolder, 'bin', 'blackstart.js');
  const { nodeChildProcess: child } = execa(process.execPath, [script, ...args], {
    env: { ...environment, NO_COLOR: '1', ...env },
    extendEnv: false,
    stdin: 'ignore',
    reject: false,
    timeout: ENDS_WITHIN_MS,
    killSignal: 'SIGKILL',
  });
  const reported: string[] = [];
  child.stdout?.on('data', (text) => reported.push(String(text)));
  child.stderr?.on('data', (text) => reported.push(String(text)));
  const ended = once(child, 'exit').then(([code]) => ({
    code,
    output: unwrapped(reported.join('')),
  }));
  const poll = async (text: string): Promise<PollResult<true>> => {
    const output = reported.join('');
    if (output.includes(text)) return { done: true };
    if (child.exitCode === null && child.signalCode === null) return { state: output };
    throw new HarnessError('ENDED', `blackstart ended without '${text}': ${output}`, { hint: '' });
  };
  const says = async (text: string) => {
    await eventually(`blackstart prints '${text}'`, () => poll(text), {
      clock: monotonicClock,
      withinMs: OUTPUT_WITHIN_MS,
    }).catch(async (error: unknown) => {
      // A run that outlives its test keeps its faults, and a stalled disk blocks later tests.
      child.kill('SIGTERM');
      await ended;
      throw error;
    });
  };
  return { child, ended, says };
}

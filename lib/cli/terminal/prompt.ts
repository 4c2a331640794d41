import { createInterface } from 'node:readline/promises';
import { interruptedBy } from '../../core/async/signals.ts';
import { codeOf } from '../../core/errors/errors.ts';
import { printable } from '../../core/text/printable.ts';
import type { Confirm } from '../../platforms/docker/setup/ensure-docker.ts';

/** Prompts on the terminal. Pressing only Enter means yes. */
export const ask: Confirm = async (question, commands) => {
  const lines = [question, ...commands.map((command) => `    ${command}`), '[Y/n] '];
  return /^(y|yes)?$/i.test(await answerTo(lines.join('\n')));
};

/** Prompts on the terminal. Pressing only Enter means no. */
export const askExplicitly = async (question: string): Promise<boolean> =>
  /^(y|yes)$/i.test(await answerTo(`${question} [y/N] `));

/** Ctrl-D is the answer `no`. Ctrl-C arrives as a key here, and not as a signal. */
async function answerTo(prompt: string): Promise<string> {
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const ctrlC = new AbortController();
  terminal.once('SIGINT', () => ctrlC.abort(interruptedBy('SIGINT')));
  try {
    return (await terminal.question(printable(prompt), { signal: ctrlC.signal })).trim();
  } catch (error) {
    if (codeOf(error) !== 'ABORT_ERR') throw error;
    process.stderr.write('\n');
    ctrlC.signal.throwIfAborted();
    return 'no';
  } finally {
    terminal.close();
  }
}

import { expect, test } from 'vitest';
import { HarnessError, UsageError } from '../errors/errors.ts';
import { runProgramSync } from '../run-program.ts';
import { interruptedBy, unlessInterrupted } from './signals.ts';

const blame = new UsageError('Compose rejects the project', { hint: '' });
const reason = interruptedBy('SIGINT');

test('an error is reported as it is without an interruption', async () => {
  expect(await unlessInterrupted(blame, new AbortController().signal)).toBe(blame);
});

test('an interruption replaces an error, even if it is heard a moment later', async () => {
  const interruption = new AbortController();
  setImmediate(() => interruption.abort(reason));
  expect(await unlessInterrupted(blame, interruption.signal)).toBe(reason);
});

test('the hint of the step that was interrupted is kept', async () => {
  const own = new HarnessError('INTERRUPTED', 'interrupted', { hint: 'See the log.' });
  expect(await unlessInterrupted(own, AbortSignal.abort(reason))).toBe(own);
});

test('an interruption does not hide a failed clean-up', async () => {
  const both = new SuppressedError(new Error('the disk is busy'), blame);
  expect(await unlessInterrupted(both, AbortSignal.abort(reason))).toMatchObject({
    message: 'interrupted by SIGINT; and then, while cleaning up: the disk is busy',
    hint: expect.stringContaining('blackstart clean'),
  });
});

test('a program that Ctrl-C has ended gives no answer', () => {
  expect(() => runProgramSync('sh', ['-c', 'exit 130'])).toThrow('interrupted by SIGINT');
  expect(runProgramSync('sh', ['-c', 'exit 1']).exitCode).toBe(1);
});

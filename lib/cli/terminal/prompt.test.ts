import { PassThrough } from 'node:stream';
import { afterEach, expect, test, vi } from 'vitest';
import { ask } from './prompt.ts';

afterEach(() => void vi.restoreAllMocks());

function answerAfter(keys: string): Promise<boolean> {
  const [input, output] = [new PassThrough(), Object.assign(new PassThrough(), { isTTY: true })];
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(input as never);
  vi.spyOn(process, 'stderr', 'get').mockReturnValue(output as never);
  const answer = ask('Install Docker?', []);
  input.write(keys);
  return answer;
}

test('Ctrl-C at a prompt is an interruption', async () => {
  await expect(answerAfter('\x03')).rejects.toThrow('interrupted by SIGINT');
});

test('Ctrl-D at a prompt is the answer no', async () => {
  expect(await answerAfter('\x04')).toBe(false);
});

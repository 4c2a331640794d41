import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { monotonicClock } from '../../../core/async/clock.ts';
import { startIn } from './exec.ts';

test('a command in a paused container starts when the container resumes', async () => {
  const refusals = ['Container a is paused, unpause the container before exec'];
  const container = {
    inspect: async () => ({ Config: {} }),
    exec: async () => {
      const refusal = refusals.pop();
      if (refusal !== undefined) throw new Error(refusal);
      return { start: async () => 'a stream' };
    },
  } as unknown as Docker.Container;
  expect((await startIn(container, ['true'], monotonicClock)).stream).toBe('a stream');
  refusals.push('no such container');
  await expect(startIn(container, ['true'], monotonicClock)).rejects.toThrow('no such container');
});

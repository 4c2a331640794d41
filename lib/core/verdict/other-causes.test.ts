import { expect, test } from 'vitest';
import { measures } from '../../judge/measures/index.ts';
import { runInMemory } from '../../platforms/simulated/run-in-memory.ts';
import { judge } from './judge.ts';

test('a pass with BMCs says that their real logins were not tried', async () => {
  const { history, verdict } = await runInMemory();
  const topology = { ...history.header.topology, settings: { bmcs: 'toy-1' } };
  const withBmcs = { ...history, header: { ...history.header, topology } };
  expect(verdict.because).not.toContain('BMC');
  expect(judge({ history: withBmcs, measures, inconclusiveReasons: [] })).toMatchObject({
    kind: 'pass',
    because: expect.stringContaining('but your real BMCs may have other addresses or logins'),
  });
});

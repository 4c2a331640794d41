import { expect, test } from 'vitest';
import { UsageError } from '../../core/errors.ts';
import { startTrial } from './start-trial.ts';
import type { TrialOrder } from './trial-order.ts';

const order: TrialOrder = {
  key: { scenario: 'no-such', arm: 'baseline', pair: 0, seed: 1 },
  ...{ scenario: 'no-such.yaml', suites: undefined, profile: undefined, config: {} },
  reports: 'reports',
};
const guide = {
  repeats: true,
  next: async () => undefined,
  onSample() {},
  onRoom() {},
  onActivity() {},
};
const surroundings = { env: process.env, guide };

test('what keeps a run in another process from beginning is told as in this one', async () => {
  const failure = await startTrial(order, surroundings).catch((error: unknown) => error);
  expect(failure).toBeInstanceOf(UsageError);
  expect(failure).toMatchObject({ message: expect.stringContaining('no-such.yaml') });
});

test('a process that dies without a result is an error of the harness, with what it said', async () => {
  const env = { ...process.env, NODE_OPTIONS: '--no-such-option' };
  await expect(startTrial(order, { ...surroundings, env })).rejects.toMatchObject({
    code: 'RUN_DIED',
    hint: expect.stringContaining('--no-such-option'),
  });
});

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { loadScenarios } from '../../../run/selection/suites.ts';
import { defaultMargin } from '../plan/margin.ts';
import { prepareMutation } from './prepare.ts';
import { readMutations } from './read.ts';
import { resolveMutation } from './resolve.ts';
import { runMutation } from './run.ts';
import { outcomeOf } from './table.ts';

let reports = '';
beforeEach(() => {
  reports = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterEach(() => rmSync(reports, { recursive: true }));

/** The fastest mutations. `blackstart gate --mutations` runs the others. */
test.for([
  ['redis-fsync-everysec', 'caught', ['lost-writes']],
  ['redis-slowlog-1ms', 'passed', []],
] as const)('%s is %s, on real containers', async ([name, outcome, against]) => {
  const mutation = readMutations().find((one) => one.name === name);
  if (mutation === undefined) throw new RangeError(`no mutation ${name}`);
  const held = resolveMutation(mutation, await loadScenarios());
  const result = await runMutation(
    held,
    prepareMutation(held, {
      pairs: 4,
      seed: 1,
      margin: defaultMargin,
      budgetMs: undefined,
      again: '',
      reports,
      run: { progress: console.error },
    }),
  );
  expect(outcomeOf(mutation, result), result.because).toBe(outcome);
  // The time of a black start varies, and may be longer in most pairs at random.
  expect(result.against.filter((measure) => !measure.startsWith('rto.'))).toEqual(against);
});

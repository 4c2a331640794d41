import { expect, test } from 'vitest';
import { simulatedPlan } from '../testing/simulated-gate.ts';
import { judgeGate } from '../verdict/judge.ts';
import type { GateTrial } from '../verdict/trial.ts';
import { failedMeasures } from './failed-measures.ts';

const trial = (changes: Partial<GateTrial>): GateTrial => ({
  scenario: 'a-blow',
  arm: 'baseline',
  pair: 0,
  seed: 1,
  verdict: 'pass',
  because: '',
  steady: 'yes',
  error: undefined,
  assertions: [],
  findings: [],
  samples: [],
  replay: '',
  ...changes,
});
const assertion = (name: string, kind: 'safety' | 'timing', verdict: 'pass' | 'fail') => ({
  measure: { name, unit: 'ms', kind } as const,
  subject: {},
  atMost: 0,
  verdict,
  because: '',
});
const plan = simulatedPlan({ scenarios: { 'a-blow': [] } });
const fourTimes = (both: readonly GateTrial[]) =>
  [0, 1, 2, 3].flatMap((pair) => both.map((one) => ({ ...one, pair })));
const against = (trials: readonly GateTrial[]) =>
  failedMeasures(judgeGate({ plan, trials }), trials);

test('every assertion that the candidate fails is listed, not only the first', () => {
  const assertions = (verdict: 'pass' | 'fail') => [
    assertion('two-primaries', 'safety', verdict),
    assertion('divergence', 'safety', verdict),
  ];
  const trials = [
    trial({ assertions: assertions('pass') }),
    trial({ arm: 'candidate', assertions: assertions('fail') }),
  ];
  expect(against(fourTimes(trials))).toEqual(['two-primaries', 'divergence']);
});

test('a product that rejects its files is listed as not starting', () => {
  const error = { code: 'SERVICE_ENDED', message: 'a-1/db ended with code 7' };
  const trials = [trial({}), trial({ arm: 'candidate', verdict: 'error', error })];
  expect(against(trials)).toEqual(['does not start']);
});

test('a cluster that did not form in four runs is listed as not forming', () => {
  const error = { code: 'TIMEOUT', message: 'not within 60 s' };
  const late = trial({ arm: 'candidate', verdict: 'error', error });
  expect(against(fourTimes([trial({}), late]))).toEqual(['does not form']);
});

test('nothing is listed for a candidate that did not fail', () => {
  const trials = [
    trial({}),
    trial({ arm: 'candidate', assertions: [assertion('rto.all', 'timing', 'fail')] }),
  ];
  expect(against(trials)).toEqual([]);
});

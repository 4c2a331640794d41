import { expect, test } from 'vitest';
import type { TrialFinding } from '../../statistics/trial-findings.ts';
import type { Arm } from '../arms.ts';
import type { GateTrial } from '../run/trial.ts';
import { timesOf } from './series.ts';

const subject = { blow: 0, workload: 'set' };
const time: TrialFinding = {
  ...{ subject, measure: { name: 'rto.all', unit: 'ms', kind: 'timing' }, caution: '' },
  finding: { status: 'known', subject, evidence: [], note: '', value: 1_500, resolution: 0 },
  span: { atLeast: 1_500, atMost: 1_500 },
};

const run = (arm: Arm, pair: number, findings: readonly TrialFinding[]): GateTrial => ({
  ...{ scenario: 'a-kill', arm, pair, seed: 1, verdict: 'pass', because: '', steady: 'yes' },
  ...{ error: undefined, claims: [], findings, replay: '' },
});

test('a run that never took place is none without a finding', () => {
  const stopped = [
    run('baseline', 0, [time]),
    run('candidate', 0, []),
    run('candidate', 1, [time]),
  ];
  expect(timesOf(stopped, 'a-kill')).toMatchObject([
    { of: { baseline: [time], candidate: [undefined, time] } },
  ]);
});

import { describe, expect, test } from 'vitest';
import { type Random, seededRandom } from '../../core/random.ts';
import { virtualClock } from '../../memory/virtual-clock.ts';
import type { Arm } from '../arms.ts';
import { orderOf } from '../plan/plan.ts';
import { runGate } from '../run/run-gate.ts';
import type { GateTrial } from '../run/trial.ts';
import { judgeGate } from './judge-gate.ts';
import { defaultMargin } from './margin.ts';

const plan = { scenarios: ['black-start'], pairs: 10, seed: 1, margin: defaultMargin };
const subject = { workload: 'set' };
const lostWrites = { name: 'lost-writes', unit: 'count', kind: 'safety' } as const;
const rto = { name: 'rto.any', unit: 'ms', kind: 'timing' } as const;

type Asserted = 'asserted' | 'not asserted';

/** A run that loses so many writes, and recovers in time. */
function run(arm: Arm, pair: number, lost: number, loss: Asserted = 'asserted'): GateTrial {
  const verdict = lost > 0 && loss === 'asserted' ? 'fail' : 'pass';
  const because = `lost-writes is ${lost}, expected none`;
  const noLoss = { measure: lostWrites, subject, atMost: 0, verdict, because } as const;
  const finding = { subject, evidence: [], note: '', value: lost, resolution: 0 };
  return {
    ...{ scenario: 'black-start', arm, pair, seed: pair, verdict, because },
    ...{ steady: 'yes', error: undefined, replay: '' },
    claims: [
      { measure: rto, subject, atMost: 30_000, verdict: 'pass', because: '' },
      ...(loss === 'asserted' ? [noLoss] : []),
    ],
    findings: [
      {
        ...{ measure: lostWrites, subject, caution: '' },
        finding: { ...finding, status: 'known' },
        span: { atLeast: lost, atMost: lost },
      },
    ],
  };
}

/** A whole gate whose runs lose so many writes, with as many pairs planned as there are numbers. */
const gate = (
  lost: Readonly<Record<Arm, readonly number[]>>,
  loss?: Asserted,
  budgetMs?: number,
) => {
  let now = 0;
  return runGate({
    plan: { ...plan, pairs: lost.baseline.length },
    clock: { ...virtualClock(), now: () => now },
    budgetMs,
    run: async ({ arm, pair }) => {
      now += 1_000;
      return run(arm, pair, lost[arm][pair] ?? 0, loss);
    },
  });
};

describe.each(['asserted', 'not asserted'] as const)('a loss that is %s', (loss) => {
  test('is not blamed on the change if the baseline was lucky at first, and the baseline is named', async () => {
    const lost = { baseline: [0, 1, 1, 2, 1, 1], candidate: [1, 1, 2, 1, 1, 1] };
    const { judgement } = await gate(lost, loss);
    expect(judgement).toMatchObject({
      kind: 'unknown',
      because:
        'black-start: set: acknowledged writes are lost in 6 of 6 runs of the candidate, and in 5 of 6 of the baseline: 1 in the first. That may be chance, so it is not blamed on the change. The baseline loses acknowledged writes without the change: in 5 of 6 runs of black-start (up to 2 in a run)',
    });
  });

  test('passes if both lose the same, and the baseline is named', async () => {
    const { judgement } = await gate({ baseline: [1, 1, 1, 1], candidate: [1, 1, 1, 1] }, loss);
    expect(judgement.kind).toBe('pass');
    expect(judgement.because).toContain('The baseline loses acknowledged writes');
  });

  test('fails after four pairs if the candidate alone always has it', async () => {
    const lost = { baseline: Array(10).fill(0), candidate: Array(10).fill(204) };
    const { judgement, trials } = await gate(lost, loss);
    expect(judgement).toMatchObject({
      kind: 'fail',
      because:
        'black-start: set: acknowledged writes are lost in 4 of 4 runs of the candidate, and in 0 of 4 of the baseline: 204 in the first',
    });
    expect([trials.length, judgement.evidence.length]).toEqual([8, 4]);
  });

  test('fails if it is always far larger than the baseline’s', async () => {
    const lost = { baseline: [1, 0, 2, 1], candidate: [204, 82, 1_077, 23] };
    const { judgement } = await gate(lost, loss);
    expect(judgement.kind).toBe('fail');
    expect(judgement.because).toContain('more than 20 acknowledged writes are lost in 4 of 4 runs');
  });

  test.each([
    ['once, under the candidate alone', 0],
    ['once, and far more than the baseline', 1],
  ])('does not pass if it happens %s', async (_, usual) => {
    const baseline = Array(10).fill(usual);
    const { judgement, trials } = await gate({ baseline, candidate: baseline.with(1, 204) }, loss);
    expect([judgement.kind, trials.length]).toEqual(['unknown', 20]);
    expect(judgement.evidence.map(({ trial }) => trial.pair)).toEqual([1]);
  });

  test('is unknown after too few pairs or too little time, with what to do', async () => {
    const lost = { baseline: [0, 0, 0], candidate: [9, 9, 9] };
    expect((await gate(lost, loss)).judgement).toMatchObject({
      kind: 'unknown',
      next: expect.stringContaining('--trials 10'),
    });
    expect((await gate(lost, loss, 4_000)).judgement.next).toContain('a larger --budget');
  });
});

test('runs of the baseline whose data could not be read do not count as runs without a loss', () => {
  const unread = (trial: GateTrial): GateTrial => ({
    ...trial,
    verdict: 'unknown',
    claims: trial.claims.map((claim) => ({ ...claim, verdict: 'unknown' })),
    findings: trial.findings.map((finding) => ({ ...finding, span: undefined })),
  });
  const trials = [0, 1, 2, 3].flatMap((pair) => [
    unread(run('baseline', pair, 0)),
    run('candidate', pair, 9),
  ]);
  expect(judgeGate({ plan, trials, isOver: true }).kind).toBe('unknown');
});

describe('simulated gates of 10 pairs', () => {
  type Draw = (random: Random, arm: Arm, pair: number) => GateTrial;

  /** The first sure verdict of each gate, which is asked after every run. */
  function verdicts(gates: number, draw: Draw): readonly string[] {
    const random = seededRandom(1, 'regressions');
    return Array.from({ length: gates }, () => {
      const trials: GateTrial[] = [];
      for (let pair = 0; pair < plan.pairs; pair += 1) {
        for (const arm of orderOf(pair)) {
          trials.push(draw(random, arm, pair));
          const { kind, isSure } = judgeGate({ plan, trials, isOver: false });
          if (isSure) return kind;
        }
      }
      return 'unknown';
    });
  }

  const few = (random: Random, rate: number): number =>
    random.next() < rate ? random.pick([1, 1, 2, 3]) : 0;
  const failures = (all: readonly string[]) => all.filter((kind) => kind === 'fail').length;
  const RATES = [0, 0.3, 0.5, 0.83];

  test.each(RATES)('if both arms lose writes in %f of runs, at most 2 of 100 fail', (rate) => {
    const all = verdicts(100, (random, arm, pair) => run(arm, pair, few(random, rate)));
    expect(failures(all)).toBeLessThanOrEqual(rate === 0 ? 0 : 2);
  });

  test.each(RATES)('if both arms stay down in %f of runs, at most 2 of 100 fail', (rate) => {
    const all = verdicts(100, (random, arm, pair) => {
      const verdict = random.next() < rate ? 'fail' : 'pass';
      const claims = [{ measure: rto, subject, atMost: 30_000, verdict, because: '' } as const];
      return { ...run(arm, pair, 0), verdict, claims };
    });
    expect(failures(all)).toBeLessThanOrEqual(rate === 0 ? 0 : 2);
  });

  // As with innodb_flush_log_at_trx_commit = 0, which loses nothing in about one black start of thirty.
  test.each(RATES)('a candidate that loses hundreds fails, if the baseline loses in %f', (rate) => {
    const all = verdicts(50, (random, arm, pair) =>
      run(arm, pair, arm === 'baseline' ? few(random, rate) : 100 * few(random, 29 / 30)),
    );
    expect(failures(all)).toBe(50);
  });
});

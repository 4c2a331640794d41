import { describe, expect, test } from 'vitest';
import type { Clock } from '../../core/clock.ts';
import { seconds } from '../../core/duration.ts';
import { HarnessError } from '../../core/errors.ts';
import { seededRandom } from '../../core/random.ts';
import { reportOf } from '../../core/report.ts';
import { measures } from '../../measures/index.ts';
import { runInMemory } from '../../memory/run-in-memory.ts';
import type { Dials } from '../../memory/toy-cluster.ts';
import { virtualClock } from '../../memory/virtual-clock.ts';
import { shortBudgetWords } from '../report/words.ts';
import { defaultMargin } from '../verdict/margin.ts';
import { runGate } from './run-gate.ts';
import type { RunTrial } from './run-pair.ts';
import { gateTrialOf, type TrialKey } from './trial.ts';

interface ToyGate {
  readonly baseline?: Partial<Dials>;
  readonly candidate?: Partial<Dials>;
  readonly pairs?: number;
  /** Elections take up to this much longer, by chance. */
  readonly noiseMs?: number;
  readonly budgetMs?: number;
  readonly goesOn?: () => boolean;
}

const RUN_MS = 30_000;

/** A gate on the toy cluster, whose two configurations are the dials of its arms. */
async function toyGate({ pairs = 10, noiseMs = 200, budgetMs, goesOn, ...dials }: ToyGate) {
  const ran: TrialKey[] = [];
  let now = 0;
  const clock: Clock = { ...virtualClock(), now: () => now };
  const run: RunTrial = async (key) => {
    ran.push(key);
    now += RUN_MS;
    const own = dials[key.arm] ?? {};
    const { next } = seededRandom(key.seed, key.arm);
    const electionMs = (own.electionMs ?? 1_000) + next() * noiseMs;
    const { history } = await runInMemory({ dials: { ...own, electionMs }, seed: key.seed });
    return gateTrialOf(reportOf(history, measures), key);
  };
  const plan = { scenarios: ['toy-kill'], pairs, seed: 7, margin: defaultMargin };
  const warned: string[] = [];
  const result = await runGate({
    ...{ plan, run, clock, budgetMs, goesOn },
    onShortBudget: (short) => warned.push(`after ${ran.length} runs: ${shortBudgetWords(short)}`),
  });
  return { ...result, ran, warned };
}

test('baseline and candidate take turns, under the same seeds: A B B A A B B A', async () => {
  const { ran } = await toyGate({});
  const order = (arms: readonly TrialKey[]) => arms.map(({ arm }) => arm[0]).join('');
  expect(order(ran)).toBe('bccbbccb');
  expect(ran.map(({ seed }) => seed)).toEqual([7, 7, 8, 8, 9, 9, 10, 10]);
});

test('a candidate that is the same passes, as soon as that is sure', async () => {
  const { judgement, endedBy, trials } = await toyGate({});
  expect(judgement).toMatchObject({ kind: 'pass', isSure: true, pairs: 4 });
  expect({ endedBy, runs: trials.length }).toEqual({ endedBy: 'sure', runs: 8 });
  expect(judgement.comparisons.filter(({ isClaimed }) => isClaimed)).toEqual(
    ['rto.all', 'rto.redundancy'].map((name) =>
      expect.objectContaining({
        measure: expect.objectContaining({ name }),
        verdict: 'no worse',
        decidedAfter: 4,
      }),
    ),
  );
});

test('who wants more than a verdict gets all pairs', async () => {
  const { judgement, trials } = await toyGate({ pairs: 5, goesOn: () => true });
  expect([judgement.kind, trials.length]).toEqual(['pass', 10]);
});

test('a candidate that is slower within every bound fails by comparison alone', async () => {
  const { judgement } = await toyGate({ candidate: { electionMs: 1_700 } });
  expect(judgement.kind).toBe('fail');
  expect(judgement.because).toBe(
    'rto.all of set, blow 1 (toy-kill) takes longer under the candidate, by more than the margin',
  );
  const [slower] = judgement.comparisons;
  expect(slower?.estimate?.atLeast).toBeGreaterThan(500);
  expect(slower?.estimate?.atMost).toBeLessThan(900);
});

test('a candidate that is slower by less than the margin passes', async () => {
  const { judgement } = await toyGate({ candidate: { electionMs: 1_100 }, noiseMs: 20 });
  expect(judgement.kind).toBe('pass');
});

test('a candidate that breaks a bound fails as soon as that is no chance, with the runs that show it', async () => {
  const { judgement, trials } = await toyGate({ candidate: { electionMs: seconds(3) } });
  expect(judgement.because).toContain(
    'toy-kill: an assertion fails in 4 of 4 runs of the candidate, and in 0 of 4 of the baseline: set, blow 1: rto.any is 3.',
  );
  expect(judgement).toMatchObject({ kind: 'fail', isSure: true });
  expect(judgement.evidence.map(({ trial }) => [trial.arm, trial.pair])).toEqual(
    [0, 1, 2, 3].map((pair) => ['candidate', pair]),
  );
  expect(trials).toHaveLength(8);
});

test('a candidate that loses acknowledged writes fails after four pairs', async () => {
  const { judgement, trials } = await toyGate({ candidate: { replication: 'late' } });
  expect(judgement.kind).toBe('fail');
  expect(judgement.because).toMatch(
    /^toy-kill: set: acknowledged writes are lost in 4 of 4 runs of the candidate, and in 0 of 4 of the baseline: \d+ in the first/,
  );
  expect(trials).toHaveLength(8);
});

test('a candidate that never recovers fails, and its time is no number', async () => {
  const { judgement } = await toyGate({ candidate: { recovery: 'never' } });
  expect(judgement.kind).toBe('fail');
  expect(judgement.comparisons[0]?.spans.candidate[0]?.atMost).toBe(Number.POSITIVE_INFINITY);
});

describe('a baseline that breaks an expectation itself', () => {
  test('lets a candidate pass that is no worse, and is named', async () => {
    const late = { replication: 'late' } as const;
    const { judgement } = await toyGate({ baseline: late, candidate: late });
    expect(judgement.because).toContain('the candidate is no worse than the baseline in 4 pairs');
    expect(judgement.because).toContain('The baseline itself fails: toy-kill: set: lost-writes is');
    expect(judgement).toMatchObject({ kind: 'pass', isSure: true });
  });

  test('does not let one pass of which nothing is known', async () => {
    const { judgement } = await toyGate({
      baseline: { replication: 'late' },
      candidate: { replication: 'late', harms: 'ignored' },
    });
    expect(judgement.kind).toBe('unknown');
  });

  test('fails one that takes longer still', async () => {
    const { judgement } = await toyGate({
      baseline: { electionMs: seconds(3) },
      candidate: { electionMs: seconds(5) },
    });
    expect(judgement.kind).toBe('fail');
    expect(judgement.faults[0]).toContain('toy-kill: set, blow 1: rto.any is 3.');
  });
});

describe('what can not be known is unknown', () => {
  test('two pairs are too few, and it says how many are enough', async () => {
    const { judgement, endedBy } = await toyGate({ pairs: 2 });
    expect(judgement.kind).toBe('unknown');
    expect(judgement.because).toContain("2 pairs of runs can't tell whether rto.all");
    expect(judgement.next).toBe('About 4 pairs would be enough: --trials 4.');
    expect(endedBy).toBe('pairs');
  });

  test('one pair says nothing of how many', async () => {
    const { judgement } = await toyGate({ pairs: 1 });
    expect(judgement).toMatchObject({ kind: 'unknown', enough: undefined });
    expect(judgement.next).toBe('Run more pairs than 1: --trials 10.');
  });

  test('values far apart from each other are not told apart by three', async () => {
    const { judgement } = await toyGate({ pairs: 4, noiseMs: 900 });
    expect(judgement.kind).toBe('unknown');
    expect(judgement.enough?.pairs).toBeGreaterThan(4);
  });

  test('times that scatter stay unknown, and it says where asking less would pass', async () => {
    const scattered = { pairs: 4, noiseMs: 1_800 };
    const same = (await toyGate(scattered)).judgement;
    expect(same).toMatchObject({ kind: 'unknown', next: expect.stringContaining('500ms,scatter') });
    const slower = (await toyGate({ ...scattered, candidate: { electionMs: 2_000 } })).judgement;
    expect(slower.next).not.toContain('scatter');
  });

  test('faults that were not proven show nothing, however often', async () => {
    const { judgement, trials } = await toyGate({
      baseline: { harms: 'ignored' },
      candidate: { harms: 'ignored' },
    });
    expect(judgement.kind).toBe('unknown');
    expect(trials).toHaveLength(20);
    expect(judgement.unshown[0]?.why).toContain('in 0 of 10 runs of the candidate');
  });

  test('no pair is begun that would not end in time', async () => {
    const { judgement, endedBy, trials } = await toyGate({ budgetMs: 3.5 * 2 * RUN_MS });
    expect({ kind: judgement.kind, endedBy }).toEqual({ kind: 'unknown', endedBy: 'budget' });
    expect(trials).toHaveLength(6);
    expect(judgement.next).toMatch(/^The time was up after 3 of 10 pairs.*a larger --budget\.$/);
  });

  test('a budget that holds too few pairs for a pass is named after the first, and once', async () => {
    expect((await toyGate({ budgetMs: 3.5 * 2 * RUN_MS })).warned).toEqual([
      'after 2 runs: --budget may be too short for a pass: at this pace 4 pairs of each scenario take about 4 min, and all that are planned 10 min; to begin again with a larger one, press Ctrl-C',
    ]);
    const enough = await toyGate({ budgetMs: 4 * 2 * RUN_MS });
    expect([enough.judgement.kind, enough.warned]).toEqual(['pass', []]);
  });
});

test('an engine that goes away in between leaves what was seen, and one that was never there an error', async () => {
  const gone = new HarnessError('NO_ENGINE', 'no Docker Engine answers', { hint: 'Start it.' });
  const { history } = await runInMemory();
  const plan = { scenarios: ['toy-kill'], pairs: 4, seed: 1, margin: defaultMargin };
  const gateThatEndsAfter = (runs: number) => {
    let ran = 0;
    const run: RunTrial = async (key) => {
      ran += 1;
      if (ran > runs) throw gone;
      return gateTrialOf(reportOf(history, measures), key);
    };
    return runGate({ plan, run, clock: virtualClock() });
  };
  await expect(gateThatEndsAfter(0)).rejects.toBe(gone);
  const { judgement, trials } = await gateThatEndsAfter(2);
  expect(trials).toHaveLength(3);
  expect(judgement).toMatchObject({
    kind: 'error',
    because: 'toy-kill, candidate, pair 2: no Docker Engine answers',
  });
});

test('more than one scenario: what is sure of one is run no more', async () => {
  const ran: string[] = [];
  const clock = virtualClock();
  const run: RunTrial = async (key) => {
    const { scenario, seed, arm } = key;
    ran.push(scenario);
    const { next } = seededRandom(seed, `${arm} ${scenario}`);
    const noiseMs = scenario === 'noisy' ? 900 : 50;
    const dials = { electionMs: 1_000 + next() * noiseMs };
    const { history } = await runInMemory({ seed, dials });
    return gateTrialOf(reportOf(history, measures), key);
  };
  const plan = { scenarios: ['quiet', 'noisy'], pairs: 8, seed: 1, margin: defaultMargin };
  await runGate({ plan, run, clock });
  const counts = (wanted: string) => ran.filter((name) => name === wanted).length;
  expect(counts('quiet')).toBe(8);
  expect(counts('noisy')).toBeGreaterThan(8);
});

test.each([
  ['has failed', seconds(3), 8],
  ['takes longer than it may', 1_700, 14],
])('a scenario in which the candidate alone %s is run again at once', async (_, slowMs, runs) => {
  const ran: string[] = [];
  const run: RunTrial = async (key) => {
    const { scenario, seed, arm } = key;
    ran.push(scenario);
    const isSlow = scenario === 'harmed' && arm === 'candidate';
    const { history } = await runInMemory({ seed, dials: { electionMs: isSlow ? slowMs : 1_000 } });
    return gateTrialOf(reportOf(history, measures), key);
  };
  const plan = {
    scenarios: ['harmed', 'sound', 'calm'],
    ...{ pairs: 10, seed: 7, margin: defaultMargin },
  };
  const { judgement } = await runGate({ plan, run, clock: virtualClock() });
  expect(judgement).toMatchObject({ kind: 'fail', isSure: true });
  expect(ran).toEqual(Array.from({ length: runs }, () => 'harmed'));
});

test('so is one in which a slow host excuses it alone', async () => {
  const ran: string[] = [];
  const run: RunTrial = async (key) => {
    ran.push(key.scenario);
    const isSlow = key.arm === 'candidate';
    const dials = { electionMs: isSlow ? seconds(3) : 1_000 };
    const { history } = await runInMemory({ seed: key.seed, dials });
    const trial = gateTrialOf(reportOf(history, measures), key);
    if (!isSlow || key.pair > 0) return trial;
    const claims = trial.claims.map((claim) => ({ ...claim, verdict: 'unknown' as const }));
    return { ...trial, verdict: 'unknown', claims, findings: [] };
  };
  const plan = { scenarios: ['first', 'second'], pairs: 10, seed: 7, margin: defaultMargin };
  const { judgement } = await runGate({ plan, run, clock: virtualClock() });
  expect(judgement.kind).toBe('fail');
  expect(ran).not.toContain('second');
});

test('so is one in which it alone is not steady', async () => {
  const ran: string[] = [];
  const run: RunTrial = async (key) => {
    ran.push(key.scenario);
    const { history } = await runInMemory({ seed: key.seed });
    const trial = gateTrialOf(reportOf(history, measures), key);
    return key.arm === 'candidate' ? { ...trial, verdict: 'unknown', steady: 'no' } : trial;
  };
  const plan = { scenarios: ['first', 'second'], pairs: 10, seed: 7, margin: defaultMargin };
  const { judgement } = await runGate({ plan, run, clock: virtualClock() });
  expect(judgement.kind).toBe('fail');
  expect(ran).toEqual(Array(8).fill('first'));
});

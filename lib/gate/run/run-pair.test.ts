import { expect, test } from 'vitest';
import type { TrialFinding } from '../../statistics/trial-findings.ts';
import { pairRunner, type RunTrial } from './run-pair.ts';
import type { GateTrial, TrialKey } from './trial.ts';

const keysOf = (pair: number): readonly TrialKey[] =>
  (['baseline', 'candidate'] as const).map((arm) => ({ scenario: 'a', arm, pair, seed: pair }));

const trialOf = (key: TrialKey, more: Partial<GateTrial> = {}): GateTrial => ({
  ...{ ...key, verdict: 'pass', because: '', steady: 'yes', error: undefined },
  ...{ claims: [], findings: [], replay: '', ...more },
});

const loss: TrialFinding = {
  measure: { name: 'lost-writes', unit: 'count', kind: 'safety' },
  subject: { workload: 'set' },
  finding: {
    ...{ status: 'known', subject: { workload: 'set' }, value: 3, resolution: 0 },
    ...{ evidence: [], note: '' },
  },
  span: { atLeast: 3, atMost: 3 },
  caution: '',
};

interface Toy {
  readonly room: 'for both' | 'for one';
  readonly fitsTwice?: boolean;
  /** What is special of a run that stands beside another one. */
  readonly beside?: (key: TrialKey) => Partial<GateTrial>;
}

/** Runs pairs, and writes down when runs begin and end, and what does not count. */
function toyPairs({ room, fitsTwice = true, beside = () => ({}) }: Toy) {
  const order: string[] = [];
  const setAside: GateTrial[] = [];
  let running = 0;
  const run: RunTrial = async (key, tellRoom) => {
    order.push(`${key.arm} begins`);
    running += 1;
    await turn();
    order.push(`${key.arm} stands`);
    if (room === 'for both') tellRoom();
    let isBeside = false;
    for (let turns = 0; turns < 5; turns += 1) {
      await turn();
      isBeside ||= running > 1;
    }
    order.push(`${key.arm} ends`);
    running -= 1;
    return trialOf(key, { fitsTwice, ...(isBeside ? beside(key) : {}) });
  };
  const runPair = pairRunner(run, (trial) => setAside.push(trial));
  const pair = async (number: number) => {
    order.length = 0;
    const given: GateTrial[][] = [];
    for await (const trials of runPair(keysOf(number))) given.push([...trials]);
    return { given, order: [...order] };
  };
  return { pair, setAside };
}

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

const wholeRun = (arm: string) => ['begins', 'stands', 'ends'].map((what) => `${arm} ${what}`);
const inTurn = ['baseline', 'candidate'].flatMap(wholeRun);
const sideBySide = [
  ...['baseline begins', 'baseline stands', 'candidate begins', 'candidate stands'],
  ...['baseline ends', 'candidate ends'],
];
const atOnce = [
  ...['baseline begins', 'candidate begins', 'baseline stands', 'candidate stands'],
  ...['baseline ends', 'candidate ends'],
];

test('without room for a second cluster one runs after the other, and each is given as it ends', async () => {
  const { pair } = toyPairs({ room: 'for one' });
  const { order, given } = await pair(0);
  expect(order).toEqual(inTurn);
  expect(given).toHaveLength(2);
});

test('the second run begins when the first cluster stands, and at once where both fit whatever they do', async () => {
  for (const [fitsTwice, later] of [
    [true, atOnce],
    [false, sideBySide],
  ] as const) {
    const { pair, setAside } = toyPairs({ room: 'for both', fitsTwice });
    const first = await pair(0);
    expect(first.order).toEqual(sideBySide);
    expect(first.given.map((trials) => trials.map(({ arm }) => arm))).toEqual([
      ['baseline', 'candidate'],
    ]);
    expect((await pair(1)).order).toEqual(later);
    expect(setAside).toEqual([]);
  }
});

test('where the host was too slow for both, both are run again in turn, and so is every further pair', async () => {
  const { pair, setAside } = toyPairs({
    room: 'for both',
    fitsTwice: false,
    beside: ({ arm }) => (arm === 'baseline' ? { heldUp: 'this host was slow' } : {}),
  });
  const first = await pair(0);
  expect(first.order).toEqual([...sideBySide, ...inTurn]);
  expect(first.given.flat().map(({ arm, heldUp }) => [arm, heldUp])).toEqual([
    ['baseline', undefined],
    ['candidate', undefined],
  ]);
  expect(setAside.map(({ arm }) => arm)).toEqual(['baseline', 'candidate']);
  expect((await pair(1)).order).toEqual(inTurn);
  expect((await pair(2)).order).toEqual(inTurn);
});

test('where a pair in turn shows that two would fit, they are tried side by side once more', async () => {
  const { pair } = toyPairs({
    room: 'for both',
    beside: () => ({ heldUp: 'this host was slow' }),
  });
  const orders = [];
  for (const number of [0, 1, 2, 3, 4]) orders.push((await pair(number)).order);
  const twice = [...sideBySide, ...inTurn];
  expect(orders).toEqual([twice, inTurn, twice, inTurn, inTurn]);
});

test('a pair that a hypervisor held up is run again side by side, once, and so is the next one', async () => {
  const { pair, setAside } = toyPairs({
    room: 'for both',
    fitsTwice: false,
    beside: ({ pair }) => (pair === 0 ? { heldUp: 'a hypervisor', byHypervisor: true } : {}),
  });
  const { order, given } = await pair(0);
  expect(order).toEqual([...sideBySide, ...sideBySide]);
  expect(given.flat().map(({ heldUp }) => heldUp)).toEqual(['a hypervisor', 'a hypervisor']);
  expect(setAside).toHaveLength(2);
  expect((await pair(1)).order).toEqual(sideBySide);
});

test('a lost write stays evidence, however slow the host was, and is judged after the baseline', async () => {
  const { pair, setAside } = toyPairs({
    room: 'for both',
    beside: ({ arm }) => ({
      heldUp: 'this host was slow',
      findings: arm === 'candidate' ? [loss] : [],
    }),
  });
  const { order, given } = await pair(0);
  expect(order).toEqual([...sideBySide, ...wholeRun('baseline')]);
  expect(given.flat().map(({ arm, findings }) => [arm, findings.length])).toEqual([
    ['baseline', 0],
    ['candidate', 1],
  ]);
  expect(setAside.map(({ arm }) => arm)).toEqual(['baseline']);
});

test('what ended for a reason of its own is not run again', async () => {
  const { pair, setAside } = toyPairs({
    room: 'for both',
    beside: ({ arm }) =>
      arm === 'candidate'
        ? { verdict: 'error', error: { code: 'SERVICE_ENDED', message: 'no such setting' } }
        : { heldUp: 'this host was slow' },
  });
  const { given } = await pair(0);
  expect(given.flat().map(({ arm, error }) => [arm, error?.code])).toEqual([
    ['baseline', undefined],
    ['candidate', 'SERVICE_ENDED'],
  ]);
  expect(setAside.map(({ arm }) => arm)).toEqual(['baseline']);
});

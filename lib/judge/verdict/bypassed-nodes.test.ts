import { expect, test } from 'vitest';
import {
  type LiteralProbe,
  literalHistory,
  probeEvents,
} from '../measures/testing/literal-history.ts';
import {
  faultEvents,
  type LiteralFault,
  workloadWith,
} from '../measures/testing/scripted-cluster.ts';
import { bypassedNodes } from './bypassed-nodes.ts';
import { gapsOf } from './gaps/of-run.ts';
import { judge } from './judge.ts';
import type { Measure } from './measure.ts';

const workloads = [workloadWith({ nodes: ['a/db', 'b/db'] })];
const allOff = { machines: ['a', 'b'] };
const historyOf = (
  faults: readonly LiteralFault[],
  probe: LiteralProbe = { due: 1_500, after: 5 },
) =>
  literalHistory(
    [
      ...faults.flatMap((fault, index) => faultEvents({ index, ...fault })),
      ...probeEvents([probe]),
    ],
    { workloads },
  );

test.each(['kill', 'stop', 'pause', 'power-cycle', 'reboot', 'replace', 'disk-wipe'])(
  'a success during a %s of all nodes makes a run inconclusive',
  (fault) => {
    expect(gapsOf(historyOf([{ ...allOff, fault }]))).toContainEqual(
      expect.objectContaining({
        code: 'bypassed',
        scope: { workload: 'set' },
        mayHide: Number.POSITIVE_INFINITY,
      }),
    );
  },
);

test.each<[string, LiteralFault[]]>([
  ['two faults that overlap', [{}, { machines: ['b'], from: 1_200 }]],
  ['the second of three faults', [{ ...allOff, from: 0 }, allOff, { ...allOff, from: 3_000 }]],
  ['a fault that follows a step', [{ fault: 'exec', from: 500 }, allOff]],
  ['a fault that begins with a step', [{ fault: 'exec' }, allOff]],
  ['a fault that another one joins', [allOff, { fault: 'partition', from: 1_200 }]],
])('all nodes are off in %s', (_, faults) => {
  expect(bypassedNodes(historyOf(faults)).has('set')).toBe(true);
});

test.each<[string, LiteralFault[]]>([
  ['one node is left', [{}]],
  ['the fault hits other services', [{ ...allOff, services: ['a/db', 'b/proxy'] }]],
  ['the nodes are only partitioned', [{ ...allOff, fault: 'partition' }]],
  ['the second node goes down later', [{}, { machines: ['b'], from: 1_800 }]],
  ['the first node is back', [{ until: 1_400 }, { machines: ['b'], from: 1_200 }]],
  [
    'a step may have started a node',
    [{}, { fault: 'exec', from: 1_100 }, { machines: ['b'], from: 1_200 }],
  ],
])('a success is no bypass if %s', (_, faults) => {
  expect(bypassedNodes(historyOf(faults)).size).toBe(0);
});

test.each<[string, LiteralProbe]>([
  ['fails', { due: 1_500, after: 5, type: 'fail' }],
  ['begins with the fault', { due: 1_000, after: 5 }],
  ['ends with the fault', { due: 1_900, after: 100 }],
])('an operation that %s is no bypass', (_, probe) => {
  expect(bypassedNodes(historyOf([allOff], probe)).size).toBe(0);
});

test('the check at the end counts for its own workload', () => {
  const nodesOff = [
    { workload: 'queue', sent: 9, succeeded: 0 },
    { workload: 'set', sent: 9, succeeded: 2 },
  ];
  const history = literalHistory([{ t: 1, type: 'end', outcome: 'complete', nodesOff }]);
  expect(bypassedNodes(history).get('set')).toMatch(/^2 operations/);
});

test('writes that never reached the nodes are not blamed on them', () => {
  const measure: Measure = {
    name: 'm',
    unit: 'count',
    kind: 'safety',
    meaning: '',
    of: () =>
      ['set', 'queue'].map((workload) => ({
        status: 'known',
        subject: { workload },
        value: 1,
        resolution: 0,
        evidence: [],
        note: '',
      })),
  };
  const { judgements } = judge({
    history: historyOf([allOff]),
    measures: [measure],
    expect: [{ measure: 'm', atMost: 0 }],
  });
  expect(judgements.map(({ verdict }) => verdict)).toEqual(['unknown', 'fail']);
});

test('a write that only the client’s cache has accepted does not count', () => {
  const history = historyOf([allOff], { due: 1_500, after: 5, f: 'write-unflushed' });
  expect(bypassedNodes(history).has('set')).toBe(false);
});

test('requests that go to the backends on purpose bypass nothing', () => {
  const history = historyOf([{ ...allOff, fault: 'kill' }]);
  const direct = workloads.map((one) => ({ ...one, settings: { to: 'each-backend' } }));
  expect(bypassedNodes(history).size).toBe(1);
  expect(bypassedNodes({ ...history, header: { ...history.header, workloads: direct } }).size).toBe(
    0,
  );
});

import { expect, test } from 'vitest';
import { resetPeers } from '../../faults/network/reset-peers.ts';
import { replace } from '../../faults/power/replace.ts';
import { kill } from '../../faults/process/kill.ts';
import { nothingLost, rto } from '../../judge/measures/assertions.ts';
import { measures } from '../../judge/measures/index.ts';
import {
  goodProbes,
  historyOfLoad,
  literalHistory,
  operationEvents,
  probeEvents,
} from '../../judge/measures/testing/literal-history.ts';
import { faultEvents } from '../../judge/measures/testing/scripted-cluster.ts';
import { conditionsIn, otherCausesIn } from '../../judge/verdict/gaps/other-causes.ts';
import { judge } from '../../judge/verdict/judge.ts';
import { codesOf } from '../../judge/verdict/testing/codes.ts';
import { at } from '../../model/scenario/schedule.ts';
import { machine, role } from '../../model/scenario/target.ts';
import { proofLines } from '../../report/facts/proofs.ts';
import { runInMemory } from './run-in-memory.ts';

test('connections that end by themselves do not prove reset-peers', async () => {
  let port = 0;
  const { verdict } = await runInMemory({
    schedule: [at(0, resetPeers({ lasts: 10 }), machine(3))],
    expect: [nothingLost],
    system: (toy) => ({
      ...toy,
      form: async (machines, options) => {
        await toy.form(machines, options);
        for (const { interfaces = {} } of machines)
          Object.assign(interfaces, { connectionsWith: async () => [`a:${port++} b:80`] });
      },
    }),
  });
  expect(codesOf(verdict)).toBe('unknown unproven');
  expect(verdict.because).toContain('no connection had been open for 200 ms');
});

test.for([
  ['same', [expect.stringContaining('may have kept its MAC address')]],
  ['new', []],
] as const)(
  'what a pass leaves open after a replacement with the %s address',
  async ([address, lines]) => {
    const run = await runInMemory({
      schedule: [at(0, replace({ offFor: 500, address }), role('replica'))],
      expect: [nothingLost],
    });
    const all = proofLines({ ...run, measurements: [] });
    expect(run.verdict.kind).toBe('pass');
    expect(all.filter((line) => line.includes('MAC'))).toEqual(lines);
  },
);

test('a pass says that it has shown neither the data of a cache, nor a hit if no node is known to serve', async () => {
  const run = await runInMemory({
    deployment: {},
    schedule: [at(0, kill({ downFor: 2_000 }), role('primary'))],
    expect: [nothingLost],
  });
  const { header, events } = run.history;
  const linesOf = (history: typeof run.history) =>
    proofLines({ ...run, history, measurements: [] }).filter((line) =>
      /cache|cannot tell/.test(line),
    );
  const blind = [...events].map((one) =>
    one.type === 'injection' ? { ...one, serving: {} } : one,
  );
  const caches = header.workloads.map(({ system }) => system);
  expect(linesOf(run.history)).toEqual([]);
  expect(linesOf(literalHistory(blind, { ...header, caches }))).toEqual([
    expect.stringMatching(/^not shown: that a fault hit a node that carried the load/),
    expect.stringMatching(/^not shown: .* is declared as a cache$/),
  ]);
});

test('only a load that deletes objects says that a lost deletion may be hidden', () => {
  const spotsOf = (f: string) =>
    conditionsIn(historyOfLoad('objects', operationEvents([{ f, value: [1] }]))).map(
      (one) => one.because,
    );
  expect(spotsOf('delete')).toEqual([expect.stringContaining('would hide a lost deletion')]);
  expect(spotsOf('write')).toEqual([]);
});

test.for([
  ['a', expect.objectContaining({ code: 'cannot-fence', because: expect.stringContaining('SBD') })],
  ['b', undefined],
] as const)(
  'the fencing gap if a has logged that SBD is missing, and %s is down',
  ([name, gap]) => {
    const down = {
      machine: name,
      service: 'node',
      state: 'exited' as const,
      sinceMs: 1,
      lastLines: [],
    };
    const history = literalHistory([
      {
        t: 1,
        type: 'log',
        machine: 'a',
        service: 'node',
        line: 'configured (10s) but SBD not active',
      },
      { t: 2, type: 'phase', phase: 'final', down: [down] },
    ]);
    expect(otherCausesIn(history)[0]).toEqual(gap);
  },
);

test.for([
  ['toy/tokens', 15_000, true],
  ['toy/tokens', 1_000, false],
  ['toy/proxies', 15_000, false],
] as const)(
  'with the check %s, a late operation at %i ms may be its effect: %s',
  ([check, lateAt, isNamed]) => {
    const probes = goodProbes(0, 20_000).map((one) =>
      one.due >= lateAt && one.due < lateAt + 1_000 ? { ...one, after: 900 } : one,
    );
    const history = literalHistory([
      { t: 0, type: 'steadiness', steady: true, detail: '', healthy: [check] },
      ...faultEvents({ until: 1_050 }),
      { t: 10_000, type: 'phase', phase: 'settle' },
      ...probeEvents(probes),
    ]);
    const { kind, because } = judge({
      history,
      measures,
      gaps: [],
      expect: [rto.all.atMost(0)],
    });
    expect([kind, because.includes('but the token checks')]).toEqual(['fail', isNamed]);
  },
);

test.for([
  [3_000, true],
  [12_000, false],
] as const)('the RTO names a playbook that begins at %i ms: %s', ([from, isNamed]) => {
  const probes = goodProbes(0, 20_000).map((one) =>
    one.due > 1_000 && one.due < 6_000 ? { ...one, type: 'fail' as const } : one,
  );
  const history = literalHistory([
    ...faultEvents(),
    ...faultEvents({ index: 1, fault: 'playbook', from }),
    ...probeEvents(probes),
  ]);
  const [finding] = measures.find(({ name }) => name === 'rto.all')?.of(history) ?? [];
  expect(finding?.note.includes('the playbook of step 2')).toBe(isNamed);
});

import { describe, expect, test } from 'vitest';
import type { Header } from '../../history/format/header.ts';
import type { DownService } from '../../history/format/run-events.ts';
import type { EventOf, HistoryEvent } from '../../history/history.ts';
import { faultAt, literalHistory, probeEvents } from '../measures/testing/literal-history.ts';
import { faultEvents, workloadWith } from '../measures/testing/scripted-cluster.ts';
import { decide } from './gap.ts';
import { judge } from './judge.ts';
import type { Finding, Measure, Subject } from './measure.ts';
import { hostDelayOf, stallEffectOf } from './stall-effects.ts';

// The literal workload has a deadline of 500 ms. A delay of 126 ms is a stall, and gives a margin
// of error of 626 ms.
const TOLERATED = 125;
const FAULTS = [faultAt(3_000), { ...faultAt(20_000), index: 1 }];
const LIMIT = 6_000;

const watched = (t: number, seen: Partial<EventOf<'harness'>>): EventOf<'harness'> => ({
  t,
  type: 'harness',
  loopDelayMaxMs: 1,
  latenessMaxMs: 1,
  cpuStealPercent: 0,
  cpuPressurePercent: null,
  ...seen,
});

const late = (t: number, loopDelayMaxMs: number) => watched(t, { loopDelayMaxMs });

function judged(
  value: number,
  subject: Subject,
  stalls: readonly HistoryEvent[],
  terms: Pick<Measure, 'kind' | 'stalls' | 'against'>,
  header: Partial<Header> = {},
) {
  const finding: Finding = {
    status: 'known',
    subject,
    value,
    resolution: 10,
    evidence: [],
    note: '',
  };
  const measure: Measure = { ...terms, name: 'm', unit: 'ms', meaning: '', of: () => [finding] };
  const end: HistoryEvent = { t: 30_000, type: 'end', outcome: 'complete' };
  const history = literalHistory([...FAULTS, ...stalls, end], header);
  const expect = [{ measure: 'm', atMost: LIMIT }];
  return judge({ history, gaps: [], measures: [measure], expect });
}

const duration = (value: number, ...stalls: readonly HistoryEvent[]) =>
  judged(value, { workload: 'set', faultIndex: 0 }, stalls, { kind: 'timing', stalls: 'blur' });
const data = (value: number, ...stalls: readonly HistoryEvent[]) =>
  judged(value, { workload: 'set' }, stalls, { kind: 'safety' });

test('a duration after a fault gets a margin of error only from stalls before the next fault', () => {
  const blurred = duration(5_000, late(10_000, TOLERATED + 1)).judgements[0];
  expect(blurred).toMatchObject({ verdict: 'pass', finding: { resolution: 10 + 626 } });
  expect(blurred?.because).toContain('plus or minus 626 ms (the harness itself was slow');
  for (const elsewhere of [late(2_000, 200), late(25_000, 200), late(10_000, TOLERATED)]) {
    expect(duration(5_000, elsewhere).judgements[0]).toMatchObject({ finding: { resolution: 10 } });
  }
});

test.each([
  [5_300, 'pass'],
  [5_400, 'unknown'],
  [6_600, 'unknown'],
  [6_700, 'fail'],
])('%i ms with a margin of error of 626 ms and a limit of 6 s: %s', (value, kind) => {
  expect(duration(value, late(10_000, 126)).kind).toBe(kind);
});

test('a stall after a recovery does not affect it, unless no recovery was seen', () => {
  const recovery = (value: number, t: number) =>
    judged(value, { workload: 'set', faultIndex: 0 }, [late(t, 200)], {
      kind: 'timing',
      stalls: 'blur-until-recovered',
    }).judgements[0]?.finding;
  // Down until 5 s, then seen to be stable for another second.
  expect(recovery(2_000, 6_900)).toMatchObject({ resolution: 10 + 700 });
  expect(recovery(2_000, 7_300)).toMatchObject({ resolution: 10 });
  expect(recovery(0, 7_300)).toMatchObject({ resolution: 10 + 700 });
});

test('the margins of error of two stalls add up', () => {
  const { judgements } = duration(1_000, late(9_000, 130), late(10_000, 170));
  expect(judgements[0]).toMatchObject({ finding: { resolution: 10 + 130 + 170 + 2 * 500 } });
});

test('zero data loss is inconclusive if a stall prevented acknowledgements just before a fault', () => {
  expect(data(0, late(3_500, 600)).kind).toBe('unknown');
  expect(data(0, late(10_000, 600)).kind).toBe('pass');
  const [before, justBefore] = [2_700, 2_850].map((due) => probeEvents([{ due, after: 20 }]));
  expect(data(0, late(3_500, 600), ...(before ?? [])).kind).toBe('unknown');
  expect(data(0, late(3_500, 600), ...(justBefore ?? [])).kind).toBe('pass');
});

test('late operations locate a stall within its second, so a stall elsewhere in that second is harmless', () => {
  const stall = late(3_500, 400);
  const began = (due: number): HistoryEvent[] =>
    probeEvents([{ due, after: 200 }]).map((event) => ({ ...event, t: event.t + 400 }));
  // The fault is injected at 3 s, and nothing was acknowledged in the 200 ms before it.
  expect(data(0, stall, ...began(3_150)).kind).toBe('pass');
  expect(data(0, stall, ...began(2_500)).kind).toBe('unknown');
});

test('a second stall in the same second counts, although it delayed operations less', () => {
  // A stall of 126 ms at the fault delays the next operation, which is due up to 100 ms later.
  const began = (id: number, due: number, waited: number): HistoryEvent[] =>
    probeEvents([{ due, after: 200 }]).map((event) => ({
      ...event,
      ...('id' in event ? { id } : {}),
      t: event.t + waited,
    }));
  const both = [...began(0, 2_500, 60), ...began(1, 3_100, 400)];
  expect(data(0, late(3_600, 400), ...both).kind).toBe('unknown');
});

test('the message says what the harness was doing during the stall', () => {
  const stall = watched(10_000, { loopDelayMaxMs: 400, computedMs: 40, waitedMs: 300 });
  expect(duration(5_000, stall).judgements[0]?.because).toContain(
    'late, by 400 ms (in that second it computed for 40 ms and waited for a CPU for 300 ms)',
  );
});

test('data loss is a failure despite a stall', () => {
  expect(data(LIMIT + 1, late(3_500, 600)).kind).toBe('fail');
});

test('a stall between polls is reported as a coarser resolution', () => {
  const terms = { kind: 'safety', stalls: 'pause' } as const;
  const [found] = judged(0, { system: 'toy' }, [late(10_000, 600)], terms).judgements;
  expect(found).toMatchObject({ verdict: 'pass', finding: { resolution: 600 } });
});

test('a stall makes other findings inconclusive, both for the whole run and for a system', () => {
  const stall = late(10_000, 600);
  expect(judged(0, { workload: 'set' }, [stall], { kind: 'timing' }).kind).toBe('unknown');
  expect(judged(0, { system: 'toy' }, [stall], { kind: 'safety' }).kind).toBe('unknown');
  const found = judged(LIMIT + 1, { workload: 'set' }, [stall], { kind: 'timing' });
  expect(found).toMatchObject({
    kind: 'unknown',
    decisive: { gap: { code: 'stall', because: expect.stringContaining('600 ms') } },
  });
});

test('a stall before or after the load has no effect', () => {
  const phases: HistoryEvent[] = [
    { t: 2_500, type: 'phase', phase: 'steady' },
    { t: 9_000, type: 'phase', phase: 'final' },
  ];
  const found = duration(5_900, ...phases, late(2_400, 999), late(9_100, 999));
  expect(found.kind).toBe('pass');
});

test.each([
  ['operations that started late', { latenessMaxMs: 126 }],
  ['a harness that did nothing', { loopDelayMaxMs: 126 }],
])('%s are a stall', (_, seen) => {
  const [found] = duration(5_000, watched(10_000, seen)).judgements;
  expect(found).toMatchObject({ finding: { resolution: 10 + 626 } });
});

test.each([
  ['a hypervisor that took much of the machine', { cpuStealPercent: 26 }, 'CPU steal was 26 %'],
  ['high CPU pressure', { cpuPressurePercent: 95 }, 'during 95 % of 10 s'],
  ['a disk that kept all machines waiting', { diskWaitMaxMs: 260 }, 'a flush waited for 260 ms'],
])(
  '%s can explain a slow recovery from that fault, and makes nothing else inconclusive',
  (_, seen, words) => {
    const slow = watched(12_000, seen);
    expect(duration(LIMIT + 1, slow)).toMatchObject({
      kind: 'unknown',
      decisive: { gap: { code: 'slow-host', because: expect.stringContaining(words) } },
    });
    expect(duration(LIMIT, slow).kind).toBe('pass');
    expect(duration(LIMIT + 1, watched(40_000, seen)).kind).toBe('fail');
    expect(data(0, slow).kind).toBe('pass');
    expect(data(LIMIT + 1, slow).kind).toBe('fail');
  },
);

test.each([
  // Each overloaded second counts with the stability window before it (1 s) and the deadline after
  // it.
  ['one slow second', [6_000], 2_500],
  ['two in a row', [6_000, 7_000], 3_500],
  ['two apart', [6_000, 12_000], 5_000],
  ['one that began with the fault', [4_000], 1_500],
])('%s explains no more delay than it can have caused', (_, polls, ms) => {
  const slow = polls.map((t) => watched(t, { cpuStealPercent: 50 }));
  expect(duration(LIMIT + ms, ...slow).kind).toBe('unknown');
  expect(duration(LIMIT + ms + 1, ...slow).kind).toBe('fail');
});

test('the delays of an overloaded second, a harness stall and a late heal add up', () => {
  const held: HistoryEvent[] = [
    watched(6_000, { cpuStealPercent: 50 }),
    late(10_000, 126),
    { t: 8_000, type: 'healed', index: 0, proofs: [] },
  ];
  expect(duration(LIMIT + 2_500 + 626 + 4_000, ...held).kind).toBe('unknown');
  expect(duration(LIMIT + 2_500 + 626 + 4_001, ...held).kind).toBe('fail');
});

test('an overload after a stable recovery does not explain a slow recovery', () => {
  const recovery = (t: number) =>
    judged(LIMIT + 1, { workload: 'set', faultIndex: 0 }, [watched(t, { cpuStealPercent: 50 })], {
      kind: 'timing',
      stalls: 'blur-until-recovered',
    }).kind;
  expect([recovery(11_000), recovery(11_100)]).toEqual(['unknown', 'fail']);
});

test('an overloaded second can explain any excess in a time that is not a duration after a fault', () => {
  const slow = [watched(6_000, { cpuStealPercent: 50 })];
  expect(judged(LIMIT * 10, { workload: 'set' }, slow, { kind: 'timing' }).kind).toBe('unknown');
});

test('a flush that waited for half a deadline explains no delay', () => {
  expect(duration(LIMIT + 1, watched(12_000, { diskWaitMaxMs: 250 })).kind).toBe('fail');
});

test.each([
  // The fault was planned for 1 s and lasted 5 s, so this host caused 4 s of the wait.
  [LIMIT + 4_000, 'unknown'],
  [LIMIT + 4_001, 'fail'],
])('a fault that lasted 4 s too long explains 4 s of %i ms: %s', (value, kind) => {
  const healed: HistoryEvent = { t: 8_000, type: 'healed', index: 0, proofs: [] };
  const found = duration(value, healed);
  expect(found.kind).toBe(kind);
  expect(found.decisive?.gap).toEqual(
    kind === 'unknown'
      ? expect.objectContaining({
          code: 'late-heal',
          because: expect.stringContaining('1.00 s, but lasted 5.00 s'),
        })
      : undefined,
  );
});

test('a late heal does not affect a recovery that ended before the heal was due', () => {
  const healed: HistoryEvent = { t: 60_000, type: 'healed', index: 0, proofs: [] };
  const schedule = [
    { atMs: 0, jitterMs: 0, fault: 'kill', settings: {}, lastsMs: 10_000, target: 'machine 1' },
  ];
  const subject = { workload: 'set', faultIndex: 0 };
  const failed = judged(LIMIT + 1, subject, [healed], { kind: 'timing' }, { schedule });
  expect(failed.kind).toBe('fail');
});

test('a comparison with the time before the fault is inconclusive if the host was overloaded then', () => {
  const terms = { kind: 'timing', against: 'before' } as const;
  const slow = (t: number) => watched(t, { cpuPressurePercent: 95 });
  const subject = { workload: 'set', faultIndex: 0 };
  expect(judged(0, subject, [slow(2_000)], terms).kind).toBe('unknown');
  expect(judged(0, subject, [slow(15_000)], terms).kind).toBe('pass');
});

const recovery: Measure = {
  name: 'm',
  unit: 'ms',
  kind: 'timing',
  stalls: 'blur-until-recovered',
  meaning: '',
  of: () => [],
};
const found = { subject: { faultIndex: 0 }, resolution: 0, evidence: [], note: '' };
const never: Finding = { ...found, status: 'censored', atLeast: 9_000 };

test('a margin of error must be exceeded for a failure', () => {
  const blur = { code: 'stall', mayHide: 1_000, mayCause: 1_000, because: '' } as const;
  for (const finding of [never, { ...found, status: 'known', value: 9_000 } as const])
    expect(
      [7_999, 8_000].map((limit) => decide({ measure: recovery, finding }, limit, [blur]).verdict),
    ).toEqual(['fail', 'unknown']);
});

test('the margin of error of a stall includes the longest deadline', () => {
  const workloads = [workloadWith(), workloadWith({ name: 'slow', deadlineMs: 3_000 })];
  expect(
    stallEffectOf(recovery, never, literalHistory([...FAULTS, late(19_000, 200)], { workloads })),
  ).toMatchObject({ byMs: 3_200 });
});

test('a stall affects a step of a rolling fault from the first step to its own recovery, or to the next fault', () => {
  const faults = [
    { step: 1 },
    { index: 1, step: 0, from: 5_000 },
    { index: 2, from: 7_000 },
    { index: 1, step: 1, from: 10_000 },
    { index: 3, from: 20_000 },
    { index: 4, from: 30_000 },
  ].flatMap(faultEvents);
  const affecting = (value: number) =>
    [4_999, 5_000, 14_200, 14_201, 21_200, 21_201].filter((t) => {
      const finding: Finding = {
        ...found,
        subject: { faultIndex: 1, step: 1 },
        status: 'known',
        value,
      };
      return (
        stallEffectOf(recovery, finding, literalHistory([...faults, late(t, 200)])).kind ===
        'blurred'
      );
    });
  expect(affecting(2_000)).toEqual([5_000, 14_200]);
  expect(affecting(60_000)).toEqual([5_000, 14_200, 14_201, 21_200]);
});

test('only a measure that declares it is safe from a stall', () => {
  const stalls = [late(10_000, 200), late(12_000, 600)];
  expect(judged(0, { faultIndex: 0 }, stalls, { kind: 'timing' }).kind).toBe('unknown');
  expect(judged(0, {}, stalls, { kind: 'timing', stalls: 'blur' }).kind).toBe('unknown');
  expect(judged(0, {}, stalls, { kind: 'timing', stalls: 'none' }).kind).toBe('pass');
  expect(judged(0, {}, stalls, { kind: 'safety', stalls: 'pause' }).judgements).toMatchObject([
    { finding: { resolution: 600 } },
  ]);
  expect(judged(0, {}, [], { kind: 'safety', stalls: 'pause' }).kind).toBe('pass');
});

test.each([
  [2_800, 'ok', 'pass'],
  [3_000, 'ok', 'pass'],
  [2_799, 'ok', 'unknown'],
  [3_001, 'ok', 'unknown'],
  [2_900, 'fail', 'unknown'],
] as const)(
  'with a stall and a fault at 3 s, a write at %i ms that is %s makes zero loss %s',
  (due, type, kind) => {
    const workloads = [workloadWith({ name: 'slow', deadlineMs: 9_000 }), workloadWith()];
    const events = [late(3_500, 600), ...probeEvents([{ due, after: 0, type }])];
    expect(judged(0, { workload: 'set' }, events, { kind: 'safety' }, { workloads }).kind).toBe(
      kind,
    );
  },
);

describe('an overloaded host', () => {
  const slow = (t: number) => watched(t, { cpuStealPercent: 50 });

  test('explains no damage, and no time of another fault', () => {
    expect(
      hostDelayOf({ ...recovery, kind: 'safety' }, never, literalHistory([...FAULTS, slow(9_000)])),
    ).toBeUndefined();
    expect(
      [9_000, 25_000].map(
        (t) => judged(LIMIT + 1, found.subject, [slow(t)], { kind: 'timing' }).kind,
      ),
    ).toEqual(['unknown', 'fail']);
  });

  test.each(['blur', 'blur-until-recovered'] as const)(
    'after the next fault explains a duration that lasted until then (%s)',
    (stalls) => {
      const history = literalHistory([...FAULTS, slow(25_000), watched(28_000, {})]);
      const ended: Finding = { ...found, status: 'known', value: 25_000, evidence: [0, 3] };
      const endedEarly: Finding = { ...ended, value: 10_000, evidence: [0] };
      expect(
        [ended, never, endedEarly].map(
          (finding) => hostDelayOf({ ...recovery, stalls }, finding, history)?.upToMs,
        ),
      ).toEqual([5_000, 2_500, undefined]);
    },
  );

  test('may have made a recovery start again, so only a part without it can exceed the limit', () => {
    const terms = { kind: 'timing', stalls: 'blur-until-recovered' } as const;
    const verdictOf = (value: number, at: number) =>
      judged(value, found.subject, [slow(at)], terms).kind;
    // The fault is at 3 s, and the overload explains only 2.5 s by itself.
    expect(verdictOf(11_000, 9_000)).toBe('unknown');
    expect([verdictOf(15_000, 9_000), verdictOf(11_000, 13_000)]).toEqual(['fail', 'fail']);
  });

  test('adds its delay to that of an earlier slow disk', () => {
    const history = literalHistory([
      ...FAULTS,
      slow(15_000),
      watched(8_000, { diskWaitMaxMs: 500 }),
    ]);
    expect(hostDelayOf(recovery, never, history)?.upToMs).toBe(2_500 + 3_000);
  });

  test('does not explain a missing recovery after all nodes that stay down were stuck', () => {
    const node = (sinceMs: number, state: DownService['state'] = 'exited'): DownService => ({
      machine: `m${sinceMs}`,
      service: 'db',
      state,
      sinceMs,
      lastLines: [],
    });
    const explains = (finding: Finding, ...down: DownService[]) =>
      hostDelayOf(
        recovery,
        finding,
        literalHistory([
          ...FAULTS,
          slow(9_000),
          { t: 30_000, type: 'phase', phase: 'final', down },
          { t: 40_000, type: 'end', outcome: 'complete', down: [node(35_000)] },
        ]),
      ) !== undefined;
    expect(explains(never, node(8_000))).toBe(false);
    expect(explains(never, node(8_000), node(8_001))).toBe(true);
    expect(explains(never, node(8_000), node(7_000, 'silent'))).toBe(true);
    expect(explains({ ...never, isHealedFirst: true }, node(8_000))).toBe(true);
    expect(explains({ ...found, status: 'known', value: 9_000 }, node(8_000))).toBe(true);
  });
});

test('a late heal excuses only its own fault and step, and only if the fault has a duration', () => {
  const healed = { t: 8_000, type: 'healed' as const, index: 0, proofs: [] };
  expect(duration(LIMIT + 1, { ...healed, index: 1 }, { ...healed, step: 1 }).kind).toBe('fail');
  const schedule = literalHistory([]).header.schedule.map((one) => ({ ...one, lastsMs: 0 }));
  for (const header of [{ schedule }, { schedule: [] }])
    expect(judged(LIMIT + 1, found.subject, [healed], { kind: 'timing' }, header).kind).toBe(
      'fail',
    );
});

test('a host that was overloaded before the fault does not affect other times within their limit', () => {
  const [judgement] = judged(0, {}, [watched(2_000, { cpuStealPercent: 50 })], {
    kind: 'timing',
  }).judgements;
  expect(judgement?.verdict).toBe('pass');
  expect(judgement).not.toHaveProperty('heldUpBy');
});

test('a stall is named as the cause of the unknown results that it has made', () => {
  for (const { judgements } of [duration(LIMIT, late(10_000, 200)), data(0, late(3_500, 600))])
    expect(judgements).toMatchObject([{ verdict: 'unknown', heldUpBy: 'host' }]);
});

test('a slow host is the cause of an unknown outage that ended with its fault, but not of one that never ended', () => {
  const causeOf = (more: { isHealedFirst?: true }) => {
    const subject = { workload: 'set', faultIndex: 0 };
    const known = { subject, atLeast: LIMIT + 100, resolution: 10, evidence: [], note: '' };
    const measure: Measure = {
      name: 'm',
      kind: 'timing',
      stalls: 'blur',
      unit: 'ms',
      meaning: '',
      of: () => [{ ...known, status: 'censored', ...more }],
    };
    const end: HistoryEvent = { t: 30_000, type: 'end', outcome: 'complete' };
    const history = literalHistory([...FAULTS, watched(6_000, { cpuStealPercent: 50 }), end]);
    const expect = [{ measure: 'm', atMost: LIMIT }];
    return judge({ history, gaps: [], measures: [measure], expect }).judgements[0];
  };
  expect(causeOf({ isHealedFirst: true })).toMatchObject({ verdict: 'unknown', heldUpBy: 'host' });
  expect(causeOf({})?.heldUpBy).toBeUndefined();
});

test('an overload and a late heal explain no more than their sum', () => {
  const healed: HistoryEvent = { t: 8_000, type: 'healed', index: 0, proofs: [] };
  expect(duration(LIMIT + 6_501, watched(6_000, { cpuStealPercent: 50 }), healed).kind).toBe(
    'fail',
  );
});

test('a measure with its own rule for a slow host gets no other allowance', () => {
  const history = literalHistory([...FAULTS, watched(6_000, { cpuStealPercent: 50 })]);
  expect(hostDelayOf({ ...recovery, excuse: () => undefined }, never, history)).toBeUndefined();
});

test('a simultaneous fault does not end the time in which a stall counts', () => {
  expect(duration(LIMIT, faultAt(3_000, 2), late(10_000, 200)).kind).toBe('unknown');
});

test.for([
  [4_000, 'none'],
  [6_800, 'blurred'],
  [15_900, 'blurred'],
  [19_000, 'none'],
] as const)('a stall affects an RTO only around its counted outages: at %i ms, %s', ([t, kind]) => {
  const outages = [8_000, 10_000, 14_000, 18_000].map((from) => ({
    from,
    until: from + 1_000,
    isCounted: from < 18_000,
    isFromFault: false,
    hasEnded: true,
  }));
  const found = { subject: { faultIndex: 0 }, evidence: [], note: '', resolution: 1, outages };
  const measure = { kind: 'timing', stalls: 'blur-until-recovered' } as Measure;
  const history = literalHistory([...FAULTS, late(t, 200)]);
  expect(stallEffectOf(measure, { ...found, status: 'known', value: 3_000 }, history).kind).toBe(
    kind,
  );
});

import { expect, test } from 'vitest';
import { otherCausesIn } from '../../verdict/gaps/other-causes.ts';
import { judge } from '../../verdict/judge.ts';
import { amountOf } from '../../verdict/measure.ts';
import { literalHistory } from '../testing/literal-history.ts';
import { type Script, scriptedHistory } from '../testing/scripted-cluster.ts';
import { rpo } from './rpo.ts';

const span = (from: number, until: number) => ({ from: from * 1_000, until: until * 1_000 });
const entry = (fault: string, from: number, until: number) => ({ fault, ...span(from, until) });

test.each<[string, Omit<Script, 'endMs'>, readonly number[]]>([
  [
    'a loss that goes on across a second fault is one window',
    {
      entries: [entry('disk-full', 1, 31), entry('disk-full', 16, 33), entry('exec', 35, 36)],
      outages: [span(29, 40)],
      losses: [span(2, 29)],
    },
    [27, 27, 27],
  ],
  [
    'a step before a power cut adds nothing to its loss',
    {
      entries: [entry('exec', 1, 9), entry('power-cycle', 9, 10)],
      outages: [span(9, 12)],
      losses: [span(8, 9)],
    },
    [0, 1],
  ],
  [
    'a split brain counts from its first lost write',
    { entries: [entry('exec', 1, 39)], outages: [span(40, 40.1)], losses: [span(21, 40)] },
    [19],
  ],
  [
    'a fault that loses a write every 5 s has one window',
    { entries: [entry('partition', 2, 33)], losses: [{ ...span(2, 33), every: 50 }] },
    [25],
  ],
  [
    'the losses at a fault and at its heal are two windows',
    { entries: [entry('kill', 5, 30)], outages: [span(5, 8)], losses: [span(4, 5), span(30, 32)] },
    [2],
  ],
  [
    'old data counts by its age, also without an outage',
    { entries: [entry('exec', 10, 11), entry('kill', 30, 31)], losses: [span(2, 2.1)] },
    [28, 28],
  ],
  [
    'a loss long after the last fault counts for it',
    { entries: [entry('kill', 1, 2), entry('exec', 10, 11)], losses: [span(20, 23)] },
    [3, 3],
  ],
])('%s', (_, script, seconds) => {
  const found = rpo.of(scriptedHistory({ ...script, endMs: 45_000 }));
  expect(found.map((one) => Math.round(amountOf(one) / 1_000))).toEqual(seconds);
});

test('the verdict names the fault that ended a loss, and not a pause within it', () => {
  const history = scriptedHistory({
    entries: [entry('pause', 2, 4), entry('kill', 14, 16), entry('exec', 16, 17)],
    outages: [span(14, 18)],
    losses: [span(1, 14)],
    endMs: 30_000,
  });
  const limit = { measure: 'rpo', atMost: 5_000 };
  const { decisive } = judge({ history, measures: [rpo], gaps: [], expect: [limit] });
  expect(decisive?.finding.subject.faultIndex).toBe(1);
});

test('without a fault, it names the last step of a loss, and not the backup at its start', () => {
  const history = scriptedHistory({
    entries: [entry('exec', 2, 3), entry('exec', 14, 16)],
    losses: [span(2, 20)],
    endMs: 30_000,
  });
  expect(rpo.of(history).map((one) => one.hasLikelierCause)).toEqual([true, undefined]);
});

test('under an AppArmor profile of the host, a failure is unknown and a pass stands', () => {
  const confined = [{ service: 'a/mysql', profile: '/usr/sbin/mysqld' }];
  const history = scriptedHistory({
    entries: [entry('kill', 4, 6)],
    losses: [span(2, 4)],
    events: [{ t: 0, type: 'phase', phase: 'steady', confined }],
    endMs: 10_000,
  });
  const within = (atMost: number) =>
    judge({
      history,
      measures: [rpo],
      gaps: otherCausesIn(history),
      expect: [{ measure: 'rpo', atMost }],
    });
  expect(within(3_000).kind).toBe('pass');
  expect(within(1_000)).toMatchObject({
    kind: 'unknown',
    decisive: {
      gap: { code: 'confined', because: expect.stringMatching(/\/usr\/sbin\/mysqld .*a\/mysql/) },
    },
  });
});

test('a stop that takes a minute is no cause of a loss before it', () => {
  const history = scriptedHistory({
    entries: [entry('power-cycle', 9, 10), entry('stop', 50, 111)],
    outages: [span(9, 12)],
    losses: [span(8, 9)],
    endMs: 120_000,
  });
  const events = [...history.events].map((one) =>
    one.type === 'injected' && one.index === 1 ? { ...one, uncertaintyMs: 60_000 } : one,
  );
  const findings = rpo.of(literalHistory(events));
  expect(findings.map((one) => amountOf(one) > 0)).toEqual([true, false]);
});

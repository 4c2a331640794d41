import { describe, expect, test } from 'vitest';
import { literalHistory } from '../../judge/measures/testing/literal-history.ts';
import type { Assertion } from '../history/format/assertion.ts';
import type { HistoryEvent } from '../history/history.ts';
import { judge } from './judge.ts';
import type { Finding, Measure } from './measure.ts';
import { ofFault, ofSystem, ofWorkload } from './scoped-assertions.ts';

const base = { subject: {}, evidence: [], note: '' };
const known = (value: number): Finding => ({ ...base, status: 'known', value, resolution: 1 });
const censored = (atLeast: number): Finding => ({
  ...base,
  status: 'censored',
  atLeast,
  resolution: 1,
});
const unknown: Finding = { ...base, status: 'unknown', reason: 'no data' };

const measure = (kind: Measure['kind'], findings: readonly Finding[]): Measure => ({
  name: 'm',
  unit: 'ms',
  kind,
  meaning: '',
  of: () => findings,
});

const complete: HistoryEvent = { t: 1, type: 'end', outcome: 'complete' };

/** Judges the findings of one measure against a limit of 10. */
function verdictOf(
  findings: readonly Finding[],
  { kind = 'timing' as Measure['kind'], inconclusiveReasons = [] as string[], end = complete } = {},
) {
  const history = literalHistory([end]);
  const assertion = { measure: 'm', atMost: 10 };
  return judge({
    history,
    inconclusiveReasons,
    expect: [assertion],
    measures: [measure(kind, findings)],
  }).kind;
}

describe('an assertion', () => {
  test.each<[string, Finding[], string]>([
    ['a value at its limit', [known(10)], 'pass'],
    ['a value above its limit', [known(11)], 'fail'],
    ['a censored value above its limit', [censored(11)], 'fail'],
    ['a censored value below its limit', [censored(5)], 'unknown'],
    ['an unknown finding', [unknown], 'unknown'],
    ['no finding at all', [], 'unknown'],
    ['a violation beside an unknown', [unknown, known(11)], 'fail'],
    ['an unknown next to a value within its limit', [known(1), unknown], 'unknown'],
  ])('%s: %#', (_, findings, kind) => {
    expect(verdictOf(findings)).toBe(kind);
  });
});

describe('an inconclusive run', () => {
  const reasons = ['the fault was not proven'];

  test('cannot pass', () => {
    expect(verdictOf([known(0)], { inconclusiveReasons: reasons })).toBe('unknown');
  });

  test('does not fail for a time above its limit, because the harness may have caused it', () => {
    expect(verdictOf([known(11)], { inconclusiveReasons: reasons })).toBe('unknown');
  });

  test('still fails for data loss, which is evidence by itself', () => {
    expect(verdictOf([known(11)], { inconclusiveReasons: reasons, kind: 'safety' })).toBe('fail');
  });
});

test('an assertion about one fault is checked only against the findings for that fault', () => {
  const findings = [10, 99].map((value, injection) => ({
    ...known(value),
    subject: { faultIndex: injection },
  }));
  const verdict = (number: number) =>
    judge({
      history: literalHistory([complete]),
      inconclusiveReasons: [],
      expect: [ofFault(number, { measure: 'm', atMost: 10 })],
      measures: [measure('timing', findings)],
    }).kind;
  expect(verdict(1)).toBe('pass');
  expect(verdict(2)).toBe('fail');
  expect(verdict(3)).toBe('unknown');
  expect(() => ofFault(0, { measure: 'm', atMost: 10 })).toThrow(RangeError);
});

test('an assertion about one workload or system is checked only against that one', () => {
  const findings = [
    { ...known(10), subject: { workload: 'database' } },
    { ...known(99), subject: { workload: 'messages' } },
    { ...known(99), subject: { system: 'edge' } },
  ];
  const judgedOn = (assertion: Assertion) => {
    const measures = [measure('timing', findings)];
    const history = literalHistory([complete]);
    const { kind, judgements } = judge({
      history,
      inconclusiveReasons: [],
      expect: [assertion],
      measures,
    });
    return [kind, ...judgements.map(({ finding }) => finding.subject)];
  };
  const limit = { measure: 'm', atMost: 10 };
  expect(judgedOn(ofWorkload('database', limit))).toEqual(['pass', { workload: 'database' }]);
  expect(judgedOn(ofWorkload('messages', limit))).toEqual(['fail', { workload: 'messages' }]);
  expect(judgedOn(ofSystem('edge', limit))).toEqual(['fail', { system: 'edge' }]);
  expect(judgedOn(ofSystem('redis', limit))).toEqual(['unknown', { system: 'redis' }]);
});

test('a harness failure is an error, whatever was measured', () => {
  const error = { code: 'X', message: 'the engine went away', hint: '' };
  const end: HistoryEvent = { t: 1, type: 'end', outcome: 'error', error };
  expect(verdictOf([known(0)], { end })).toBe('error');
  expect(verdictOf([known(11)], { end })).toBe('error');
});

test('a scenario without assertions does not pass', () => {
  const history = literalHistory([complete]);
  expect(judge({ history, inconclusiveReasons: [], measures: [] }).kind).toBe('unknown');
});

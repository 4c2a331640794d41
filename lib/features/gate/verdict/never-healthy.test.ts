import { expect, test } from 'vitest';
import { gateOf, type LiteralRun, times } from '../testing/literal-samples.ts';

const good: LiteralRun = { health: { 'a/exporter': null } };
const absent: LiteralRun = { health: {} };
const failing: LiteralRun = { health: { 'a/exporter': 'its check exits with 1' } };

test.for<readonly [LiteralRun, RegExp]>([
  [absent, /a\/exporter is not healthy on a new cluster.*retired: \[exporter\]/],
  [failing, /its check exits with 1/],
])('a service that is dead from the candidate’s start fails: %j', ([run, words]) => {
  expect(gateOf(times(4, good), times(4, run))).toMatchObject({
    kind: 'fail',
    because: expect.stringMatching(words),
  });
});

test('one such run rules out a pass, and asks for another cluster', () => {
  expect(gateOf([good, {}, {}, {}], [absent, {}, {}, {}])).toMatchObject({
    kind: 'unknown',
    needs: [{ takes: 'new cluster' }],
  });
});

test('a service that is retired, new, or only slow to start passes', () => {
  expect(gateOf(times(4, good), times(4, absent), { retired: ['exporter'] }).kind).toBe('pass');
  expect(gateOf(times(4, absent), times(4, good)).kind).toBe('pass');
  expect(gateOf(times(4, good), [failing, good, good, good]).kind).toBe('pass');
});

test('it is unknown if a profile of the host may be the cause', () => {
  expect(
    gateOf(times(4, good), times(4, { ...failing, confinement: 'it was confined' })),
  ).toMatchObject({
    kind: 'unknown',
    because: expect.stringMatching(/but it was confined$/),
  });
});

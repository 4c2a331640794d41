import { expect, test } from 'vitest';
import { observer, redundancyOf, type Status } from './status.ts';

const primary: Status = {
  role: 'primary',
  cluster: '7',
  receives: false,
  senders: 1,
  flushed: 100,
  applied: 100,
  delayMs: 0,
  awaitsDelay: false,
  retriesWithinMs: 65_000,
};
const standby: Status = { ...primary, role: 'replica', receives: true, senders: 0 };

/** Polls pg1, pg2 and so on, once every 3 s. */
function redundancyAfter(...polls: readonly (readonly Status[])[]) {
  let now = 0;
  const observe = observer({ now: () => now });
  const observations = polls.flatMap((statuses) => {
    now += 3_000;
    return statuses.map(
      (one, index) => [`pg${index + 1}`, observe(`pg${index + 1}`, one)] as const,
    );
  });
  return redundancyOf(new Map(observations));
}

test('a standby may stream from another standby', () => {
  expect(redundancyAfter([primary, { ...standby, senders: 1 }, standby]).full).toBe(true);
});

test.for<[string, Status[]]>([
  ['2 of 2 nodes are primary', [primary, primary]],
  ['0 of 2 nodes are primary', [standby, standby]],
  ['and 0 stream', [{ ...primary, senders: 0 }, standby]],
  ['pg2 does not stream', [primary, { ...standby, receives: false }]],
  ['pg2 has another system identifier', [primary, { ...standby, cluster: '8' }]],
  ['pg1 is read-only', [{ ...primary, role: 'none' }, standby]],
])('redundancy is not full: %s', ([detail, statuses]) => {
  expect(redundancyAfter(statuses)).toEqual({
    full: false,
    detail: expect.stringContaining(detail),
  });
});

test('a standby that streams must reach the last position of the primary', () => {
  const at = (first: number, second: number) => [
    { ...primary, flushed: first },
    { ...standby, flushed: second, applied: second },
  ];
  expect(redundancyAfter(at(200, 100), at(300, 200)).full).toBe(true);
  expect(redundancyAfter(at(200, 100), at(300, 100)).detail).toContain('pg2 lags behind');
  expect(redundancyAfter(at(200, 100), at(100, 100)).full).toBe(true);
});

const delayed = { delayMs: 3_600_000, awaitsDelay: true };

test.for<[string, Partial<Status>, boolean]>([
  ['receives and does not replay', { flushed: 200 }, false],
  ['is delayed, and receives', { ...delayed, flushed: 200 }, true],
  ['is delayed, and has a silent link', delayed, false],
  ['is delayed, and cannot connect', { ...delayed, receives: false, awaitsDelay: false }, false],
  [
    'waits for a short delay before it connects',
    { ...delayed, receives: false, delayMs: 30_000 },
    false,
  ],
  ['waits for a long delay, and has not been probed', { ...delayed, receives: false }, false],
])('the redundancy with a standby that %s', ([, own, full]) => {
  const poll = [
    { ...primary, flushed: 200 },
    { ...standby, ...own },
  ];
  expect(redundancyAfter(poll, poll).full).toBe(full);
});

test.for([
  ['yes', { full: true }],
  ['no', { full: false }],
  ['unknown', { full: true, known: false }],
] as const)('the redundancy if the probe of a delayed standby says %s', ([canStream, wanted]) => {
  const observe = observer({ now: () => 0 });
  const waiting = { ...standby, ...delayed, receives: false };
  const observations = new Map([
    ['pg1', observe('pg1', primary)],
    ['pg2', observe('pg2', waiting, { canStream, because: 'a reason' })],
  ]);
  expect(redundancyOf(observations)).toEqual({
    ...wanted,
    detail: expect.stringContaining('pg2 is delayed'),
  });
});

test('only a standby that is not back reports its position and its timeouts', () => {
  const observe = observer({ now: () => 0 });
  expect(observe('pg2', standby)).not.toHaveProperty('catchingUp');
  expect(observe('pg2', { ...standby, receives: false, delayMs: 30_000 })).toMatchObject({
    catchingUp: 100,
    retriesWithinMs: 95_000,
  });
});

import { expect, test } from 'vitest';
import { type HostWork, processorMsIn, REFERENCE_PIECE_MS, sumOf } from '../engine/host-work.ts';
import { controlPlane } from '../systems/control-plane/index.ts';
import { checkProcessors, shortageOf } from './processor-needs.ts';

const calm: HostWork = {
  processors: 2,
  takenPercent: 4,
  takers: [{ name: 'sshd', processes: 1, percent: 4 }],
  givenPercent: 180,
  pieceMs: REFERENCE_PIECE_MS,
};
const busy: HostWork = {
  ...calm,
  takenPercent: 199,
  givenPercent: 45,
  takers: [
    { name: 'cc1', processes: 6, percent: 165 },
    { name: 'java', processes: 1, percent: 30 },
    ...calm.takers,
  ],
};
const plane = controlPlane();

test('two calm processors are enough for a control plane', () => {
  expect(shortageOf(calm, plane)).toBeUndefined();
});

test('what a topology gets beside others is held against what it needs, in figures', () => {
  expect(shortageOf(busy, plane)).toBe(
    "this host may be too slow: control-plane needs about 55 % of one processor, and new programs get about 45 % now, as others take 199 % of the host's 200 % (busiest: 6 × cc1, java)",
  );
  expect(shortageOf(busy, { name: 'galera' })).toBeUndefined();
});

test('on a slower host the same takes more of it', () => {
  const slow = { ...calm, pieceMs: 4 * REFERENCE_PIECE_MS };
  expect(shortageOf(slow, plane)).toContain('needs about 220 % of one processor');
});

test('of a topology that nobody has measured nothing is said', () => {
  expect(shortageOf({ ...busy, givenPercent: 1 }, { name: 'mine' })).toBeUndefined();
});

test('who asks is told for which topologies it is enough, and what to do if it is not', () => {
  expect(checkProcessors(calm)).toEqual({
    name: 'processors',
    status: 'ok',
    found:
      '2; of their 200 % others take 4 % now, and new programs would get about 180 %: enough for ceph, control-plane, openstack, galera, messaging, rabbitmq (of other topologies no need is known)',
  });
  expect(checkProcessors(busy)).toMatchObject({
    status: 'ok',
    found: expect.stringContaining(
      'too little for ceph (58 %), control-plane (55 %), openstack (88 %), messaging (63 %), rabbitmq (56 %), whose runs may end unknown',
    ),
    cure: expect.stringContaining('Stop what else runs'),
  });
  expect(checkProcessors(undefined)).not.toHaveProperty('cure');
});

test('what programs got is what they used of the time that it took', () => {
  const done = { usedMs: 15 * REFERENCE_PIECE_MS, tookMs: 15 * REFERENCE_PIECE_MS * 2 };
  expect(sumOf([done, done])).toEqual({ givenPercent: 100, pieceMs: REFERENCE_PIECE_MS });
  const late = { usedMs: undefined, tookMs: 15 * REFERENCE_PIECE_MS * 5 };
  expect(sumOf([done, late])).toEqual({ givenPercent: 70, pieceMs: REFERENCE_PIECE_MS });
  expect(sumOf([late, late])).toEqual({ givenPercent: 40, pieceMs: undefined });
});

test('what a shell says of its times is understood, and nothing else', () => {
  expect(processorMsIn('0m0.030000s 0m0.020000s\n0m0.060000s 0m0.040000s\n')).toBeCloseTo(150);
  expect(processorMsIn('0m0.03s 0m0.02s\n')).toBeUndefined();
});

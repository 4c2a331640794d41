import { expect } from 'vitest';
import { lostAnElection, oneCandidate } from '../support/redis-elections.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import {
  redisBlackStart,
  redisClockJumps,
  redisIsolated,
  redisMinReplicas,
  redisNone,
  redisPower,
  redisProcess,
  redisTwoSentinels,
} from './basic.ts';

/** Every primary that the sentinels reported during a run. */
const named = ({ history }: Report): ReadonlySet<unknown> =>
  new Set(history.events.of('observation').map(({ state }) => state['sentinel']));

test(
  'a primary that is killed, stopped or hangs is replaced in time, and no element is lost',
  passes(redisProcess, { forcing: oneCandidate }),
  (report) => {
    // A frozen primary resumes as a primary, and is reconfigured only 8 s later.
    expect(firstValue(report, 'two-primaries')).toBeGreaterThan(1_000);
  },
);

test(
  'machines that flush every write lose nothing, even in a full power cut',
  passes(redisPower, { also: lostAnElection }),
);

/** A power cut right after a flush loses nothing. */
const betweenFlushes = redisBlackStart.schedule.map((injection) => ({
  ...injection,
  tick: { of: 'appendfsync', afterMs: 300 },
}));

test(
  'machines that flush once a second lose acknowledged elements when all lose power',
  fails(redisBlackStart, ['lost-writes'], { forcing: { schedule: betweenFlushes } }),
);

test(
  'a primary that is partitioned with its clients loses every write that it acknowledges meanwhile',
  fails(redisIsolated, ['rpo', 'linearizability', 'two-primaries'], { forcing: oneCandidate }),
  (report) => {
    expect(firstValue(report, 'rpo')).toBeGreaterThan(13_000);
    expect(firstValue(report, 'linearizability')).toBeGreaterThan(0);
    expect(firstValue(report, 'two-primaries')).toBeGreaterThan(0);
  },
);

test(
  'a primary that requires a replica loses only the writes within the predicted window',
  passes(redisMinReplicas, { forcing: oneCandidate }),
  (report) => expect(firstValue(report, 'lost-writes')).toBeGreaterThan(0),
);

test(
  'the survivor of two sentinels cannot fail over',
  fails(redisTwoSentinels, ['rto.any']),
  (report) => {
    expect(firstValue(report, 'rto.any')).toBeGreaterThan(14_000);
    expect(named(report)).toEqual(new Set([undefined, 'no answer', 'redis-1']));
  },
);

test('without a fault, there is no downtime and nothing is lost', passes(redisNone));

test(
  'a sentinel whose clock jumps stops acting, and nothing is lost',
  passes(redisClockJumps),
  ({ history }) => {
    const tilted = history.events.of('log').filter(({ line }) => line.includes('+tilt'));
    expect(tilted.map(({ machine }) => machine)).toContain('redis-1');
  },
);

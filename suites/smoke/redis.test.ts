import { expect } from 'vitest';
import { lostAnElection, oneCandidate } from '../support/redis-elections.ts';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import { smokeRedis, smokeRedisCutOff } from './scenarios.ts';

test(
  'Sentinel replaces a primary in time after a kill, a power cut and a partition, and no write is lost',
  passes(smokeRedis, { or: lostAnElection }),
);

test(
  'the harness detects the writes that a Redis primary loses when it is partitioned with its clients',
  fails(smokeRedisCutOff, ['rpo', 'lost-writes'], { forcing: oneCandidate }),
  (report) => expect(firstValue(report, 'rpo')).toBeGreaterThan(12_000),
);

import { expect } from 'vitest';
import { foundAfter } from '../support/grey-failures.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  rabbitmqDiskFails,
  rabbitmqHalfIll,
  rabbitmqLongStall,
  rabbitmqQuorumStall,
  rabbitmqStall,
} from './nightly.ts';

test('a stalled disk on one mirror blocks publishers', passes(rabbitmqStall), (report) =>
  expect(foundAfter(report, 'rto.all', 1)).toBeGreaterThan(5_000),
);

test(
  'no grey failure loses a message, or causes more downtime than it lasts',
  passes(rabbitmqHalfIll),
);

test(
  'a mirror with a stalled disk causes more downtime than a dead one',
  fails(rabbitmqLongStall, ['rto.all']),
);

test('a quorum queue keeps serving while one follower’s disk stalls', passes(rabbitmqQuorumStall));

test('a mirror whose disk is full or fails loses no message', passes(rabbitmqDiskFails));

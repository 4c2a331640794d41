import { expect } from 'vitest';
import {
  rabbitmqDiskFails,
  rabbitmqHalfIll,
  rabbitmqLongStall,
  rabbitmqMemoryMark,
  rabbitmqQuorumStall,
  rabbitmqSmallLog,
  rabbitmqStall,
} from './night-rabbitmq.ts';
import { fails, passes, test } from './support/claims.ts';
import { foundAfter } from './support/half-ill.ts';

test('a stalled disk of one mirror holds up publishers', passes(rabbitmqStall), (report) =>
  expect(foundAfter(report, 'rto.all', 1)).toBeGreaterThan(5_000),
);

test('no grey failure costs a message, or more than it lasts', passes(rabbitmqHalfIll));

test('a mirror whose disk stalls costs more than its death', fails(rabbitmqLongStall, ['rto.all']));

test('a quorum queue goes on without that follower', passes(rabbitmqQuorumStall));

test('a mirror whose disk is full or fails costs no message', passes(rabbitmqDiskFails));

test(
  'a broker at its memory mark blocks publishers',
  fails(rabbitmqMemoryMark, ['unavailability']),
  ({ history }) =>
    expect(history.events.of('log').map(({ line }) => line)).toContainEqual(
      expect.stringContaining('memory resource limit alarm set'),
    ),
);

test('a smaller write-ahead log keeps it below that', passes(rabbitmqSmallLog));

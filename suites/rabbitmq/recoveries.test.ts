import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import {
  rabbitmqPairBothDied,
  rabbitmqPairBothDiedOneStarted,
  rabbitmqPairBothReturn,
  rabbitmqPairBothReturnWrongOrder,
  rabbitmqPairDiskLeft,
  rabbitmqPairDiskLeftRenamed,
  rabbitmqPairFirstGone,
  rabbitmqPairFirstGoneReturns,
  rabbitmqPairLastGone,
  rabbitmqPairLastGoneForced,
  rabbitmqPairNothingLeft,
  rabbitmqPairNothingLeftNoBackup,
} from './recoveries.ts';

test('a pair whose nodes both return loses nothing', passes(rabbitmqPairBothReturn));

test(
  'the node that stopped first does not start alone',
  fails(rabbitmqPairBothReturnWrongOrder, ['failed-steps']),
);

test(
  'a pair that died at once loses nothing if both nodes are started',
  passes(rabbitmqPairBothDied),
);

test(
  'one node of a pair that died at once waits for the other',
  fails(rabbitmqPairBothDiedOneStarted, ['failed-steps']),
  (report) => expect(loggedBy(report, /Waiting for Mnesia tables/)).toContain('rabbitmq-2'),
);

test(
  'the node that stopped first can be forgotten and replaced without loss',
  passes(rabbitmqPairFirstGone),
);

test(
  'a node that was forgotten does not start with its old disk',
  fails(rabbitmqPairFirstGoneReturns, ['failed-steps', 'nodes-down']),
  (report) => expect(loggedBy(report, /inconsistent_cluster/)).toContain('rabbitmq-2'),
);

test(
  'forgetting the last node offline brings the queue back, without its last messages',
  passes(rabbitmqPairLastGone),
  (report) => expect(firstValue(report, 'lost-writes')).toBeGreaterThan(0),
);

test('force_boot promotes no mirror', fails(rabbitmqPairLastGoneForced, ['failed-steps']));

test('the last node’s disk has everything, under the old node name', passes(rabbitmqPairDiskLeft));

test(
  'a node with a new name ignores the old disk',
  fails(rabbitmqPairDiskLeftRenamed, ['lost-writes', 'nodes-down']),
);

test(
  'definitions bring back the queue, and none of its messages',
  passes(rabbitmqPairNothingLeft),
  (report) => expect(firstValue(report, 'lost-writes')).toBeGreaterThan(0),
);

test(
  'without definitions, the queue does not come back',
  fails(rabbitmqPairNothingLeftNoBackup, ['failed-steps']),
);

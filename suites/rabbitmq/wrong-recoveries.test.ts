import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import { unread } from '../support/outcome.ts';
import { fails, test } from '../support/scenario-test.ts';
import {
  rabbitmqPairBothDiedOneStarted,
  rabbitmqPairBothReturnWrongOrder,
  rabbitmqPairDiskLeftRenamed,
  rabbitmqPairFirstGoneReturns,
  rabbitmqPairLastGoneForced,
  rabbitmqPairNothingLeftNoBackup,
} from './recoveries.ts';

test(
  'the node that stopped first does not start alone',
  fails(rabbitmqPairBothReturnWrongOrder, ['failed-steps'], { unknown: unread('phantoms') }),
);

test(
  'one node of a pair that died at once waits for the other',
  fails(rabbitmqPairBothDiedOneStarted, ['failed-steps'], { unknown: unread('phantoms') }),
  (report) => expect(loggedBy(report, /Waiting for Mnesia tables/)).toContain('rabbitmq-2'),
);

test(
  'a node that was forgotten does not start with its old disk',
  fails(rabbitmqPairFirstGoneReturns, ['failed-steps', 'nodes-down'], {
    unknown: unread('phantoms'),
  }),
  (report) => expect(loggedBy(report, /inconsistent_cluster/)).toContain('rabbitmq-2'),
);

test(
  'force_boot promotes no mirror',
  fails(rabbitmqPairLastGoneForced, ['failed-steps'], { unknown: unread('phantoms') }),
);

test(
  'a node with a new name ignores the old disk',
  fails(rabbitmqPairDiskLeftRenamed, ['lost-writes', 'nodes-down']),
);

test(
  'without definitions, the queue does not come back',
  fails(rabbitmqPairNothingLeftNoBackup, ['failed-steps']),
);

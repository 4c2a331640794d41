import { expect } from 'vitest';
import { firstValue, passes, test } from '../support/scenario-test.ts';
import {
  rabbitmqPairBothDied,
  rabbitmqPairBothReturn,
  rabbitmqPairDiskLeft,
  rabbitmqPairLastGone,
  rabbitmqPairNothingLeft,
} from './recoveries.ts';

test('a pair whose nodes both return loses nothing', passes(rabbitmqPairBothReturn));

test(
  'a pair that died at once loses nothing if both nodes are started',
  passes(rabbitmqPairBothDied),
);

test(
  'forgetting the last node offline brings the queue back, without its last messages',
  passes(rabbitmqPairLastGone),
  (report) => expect(firstValue(report, 'lost-writes')).toBeGreaterThan(0),
);

// This runbook contains every step and assertion of rabbitmq-pair-first-gone.
test(
  'the last node’s disk has everything under the old node name, and the other node can be forgotten and replaced',
  passes(rabbitmqPairDiskLeft),
);

test(
  'definitions bring back the queue, and none of its messages',
  passes(rabbitmqPairNothingLeft),
  (report) => expect(firstValue(report, 'lost-writes')).toBeGreaterThan(0),
);

import { expect } from 'vitest';
import { fails, passes, test } from '../support/scenario-test.ts';
import { rabbitmqManyQueues, rabbitmqRouting, rabbitmqRoutingPlain } from './modes.ts';

test('all four types of exchange route correctly through a failover', passes(rabbitmqRouting));

test(
  'a message is confirmed although one of its plain queues is down',
  fails(rabbitmqRoutingPlain, ['lost-writes']),
);

test(
  'redundancy is full only when all of many queues are in sync',
  passes(rabbitmqManyQueues),
  ({ history }) => {
    const details = history.events
      .of('redundancy')
      .filter(({ full }) => full)
      .map(({ detail }) => detail);
    expect(details.filter((detail) => !detail.includes('200 of 200'))).toEqual([]);
  },
);

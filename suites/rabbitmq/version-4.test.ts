import { fails, passes, test } from '../support/scenario-test.ts';
import { rabbitmq4KeptPolicy, rabbitmq4Quorum } from './version-4.ts';

test(
  'every way of losing its leader causes a RabbitMQ 4 quorum queue at most the predicted downtime, and loses no message',
  passes(rabbitmq4Quorum),
);

test(
  'a mirroring policy has no effect after an upgrade to 4: the queue is down with its node',
  fails(rabbitmq4KeptPolicy, ['rto.any']),
);

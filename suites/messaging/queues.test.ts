import { fails, passes, test } from '../support/scenario-test.ts';
import { messagingDurable, messagingMirrored } from './queues.ts';

test(
  'a server whose durable queue is on one node is unavailable while that node is down',
  fails(messagingDurable, ['rto.servers']),
);

// Its policy has the name of the built-in policy, which must not replace it.
test(
  'a server with a mirrored queue recovers within seconds, after a kill and after a reset',
  passes(messagingMirrored),
);

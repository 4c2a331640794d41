import { fails, passes, test } from '../support/scenario-test.ts';
import {
  edgeFewRetries,
  edgeHalfIll,
  edgeIdlePool,
  edgeOwnSource,
  edgeStorm,
  edgeVirtualSource,
} from './nightly.ts';

test('no grey failure causes split brain, or more downtime than it lasts', passes(edgeHalfIll));

test('500 clients reconnect within the predicted failover time', passes(edgeStorm));

test(
  'a connection from the virtual IP hangs when the virtual IP moves',
  fails(edgeVirtualSource, ['rto.all']),
);

test('a low tcp_retries2 limits the hang', passes(edgeFewRetries));

test('connecting from the machine’s own address prevents the hang', passes(edgeOwnSource));

test(
  'an idle connection fails once, long after the virtual IP has moved',
  fails(edgeIdlePool, ['rto.all']),
);

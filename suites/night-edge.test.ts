import {
  edgeFewRetries,
  edgeHalfIll,
  edgeIdlePool,
  edgeOwnSource,
  edgeStorm,
  edgeVirtualSource,
} from './night-edge.ts';
import { fails, passes, test } from './support/claims.ts';

test('no grey failure moves the address twice, or costs more than it lasts', passes(edgeHalfIll));

test('500 clients connect again within what the loss of the holder costs', passes(edgeStorm));

test(
  'a connection from the virtual address hangs when that leaves',
  fails(edgeVirtualSource, ['rto.all']),
);

test('tcp_retries2 bounds that', passes(edgeFewRetries));

test('a source address of its own prevents it', passes(edgeOwnSource));

test(
  'an idle connection fails once, long after the address has moved',
  fails(edgeIdlePool, ['rto.all']),
);

import { fails, passes, test } from '../support/scenario-test.ts';
import {
  redisManualFailover,
  redisManualFailoverUnfenced,
  redisPrimaryReturnsAsReplica,
  redisPrimaryReturnsEmpty,
} from './runbooks.ts';

test(
  'a manual failover loses nothing if the primary refuses writes first',
  passes(redisManualFailover),
);

test(
  'SENTINEL FAILOVER alone loses acknowledged writes',
  fails(redisManualFailoverUnfenced, ['lost-writes']),
);

test(
  'a primary that returns empty before a failover empties its replicas',
  fails(redisPrimaryReturnsEmpty, ['lost-writes']),
);

test(
  'an empty server that returns as a replica gets the data back',
  passes(redisPrimaryReturnsAsReplica),
);

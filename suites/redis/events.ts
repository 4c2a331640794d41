import {
  at,
  chaos,
  eventNode,
  kill,
  pause,
  powerCycle,
  redisSentinel,
  replicas,
  role,
  seconds,
  service,
  set,
} from '../../lib/index.ts';
import { dataIntact } from '../support/assertions.ts';

/** A replica that has lost power copies the data of the primary, and then rewrites its own files. */
export const redisInterruptedSync = chaos('redis-interrupted-sync', {
  title:
    'A replica loses power, the primary freezes when it begins the transfer, and the replica is killed between two renames',
  topology: redisSentinel(),
  workloads: [set({ on: 'redis' })],
  schedule: [
    at(seconds(1), powerCycle({ offFor: seconds(1) }), role('replica')),
    at(0, pause({ lasts: seconds(1) }), service('redis', eventNode()), {
      event: { log: 'Starting BGSAVE for SYNC' },
    }),
    at(0, kill({ downFor: seconds(1) }), service('redis', eventNode()), {
      event: { renamed: '*.base.rdb', on: replicas() },
    }),
  ],
  expect: dataIntact,
  timing: { steadyMs: seconds(1), stabilityMs: seconds(1) },
});

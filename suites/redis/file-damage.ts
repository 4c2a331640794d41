import {
  afterRecovery,
  at,
  chaos,
  fileDamage,
  redisSentinel,
  role,
  seconds,
  service,
  set,
} from '../../lib/index.ts';
import { dataIntact } from '../support/assertions.ts';

const replica = service('redis', role('replica'));
const inLog = { file: '**/*.incr.aof', offFor: seconds(1) };

/**
 * A replica gets a full copy from its primary at every start, which repairs a log that lacks its
 * end. It refuses to start if the checksum of its snapshot is wrong.
 */
export const redisFileDamage = chaos('redis-file-damage', {
  title:
    'A Redis replica starts with an older log, a cut-off log, and flipped bits in its snapshot',
  topology: redisSentinel(),
  workloads: [set({ on: 'redis' })],
  schedule: [
    at(seconds(1), fileDamage({ ...inLog, damage: 'older-copy' }), replica),
    afterRecovery(fileDamage({ ...inLog, damage: 'cut-off-end' }), replica),
    afterRecovery(
      fileDamage({ damage: 'flipped-bits', file: '**/*.base.rdb', offFor: seconds(1) }),
      replica,
    ),
  ],
  expect: dataIntact,
  timing: { steadyMs: seconds(2), stabilityMs: seconds(2), recoverWithinMs: seconds(20) },
});

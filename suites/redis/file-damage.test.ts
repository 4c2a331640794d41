import { expect } from 'vitest';
import { passes, test } from '../support/scenario-test.ts';
import { redisFileDamage } from './file-damage.ts';

test(
  'a replica with a damaged log is repaired, and one with a damaged snapshot is rejected',
  passes(redisFileDamage),
  ({ history }) =>
    expect(history.events.of('phase').at(-1)?.down).toMatchObject([
      { service: 'redis', state: 'exited', rejectedBy: 'redis' },
    ]),
);

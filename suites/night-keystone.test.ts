import { keystoneClockAhead, keystoneClockFarAhead, keystoneHalfIll } from './night-keystone.ts';
import { fails, passes, test } from './support/claims.ts';

test('no grey failure of a controller costs a project', passes(keystoneHalfIll));

test('a clock that is seconds ahead refuses no token', passes(keystoneClockAhead));

test(
  'one that is further ahead than tokens live refuses them',
  fails(keystoneClockFarAhead, ['refused-tokens']),
);

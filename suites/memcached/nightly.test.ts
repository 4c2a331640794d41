import { passes, test } from '../support/scenario-test.ts';
import { memcachedHalfIll } from './nightly.ts';

test('no grey failure causes more downtime than it lasts', passes(memcachedHalfIll));

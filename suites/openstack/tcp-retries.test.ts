import { passes, test } from '../support/scenario-test.ts';
import { openstackIdlePoolsBounded } from './tcp-retries.ts';

test('a low tcp_retries2 limits the hang', passes(openstackIdlePoolsBounded));

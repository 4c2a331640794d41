import { fails, passes, test } from '../support/scenario-test.ts';
import { lvsFailover, lvsSplit } from './lvs.ts';

test('LVS recovers in time from the loss of a director and of a real server', passes(lvsFailover));

test('a partition gives two active directors', fails(lvsSplit, ['two-primaries']));

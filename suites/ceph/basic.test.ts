import { fails, passes, test } from '../support/scenario-test.ts';
import { cephBlackout, cephBridge, cephCrash, cephCuts, cephSilence } from './basic.ts';

test(
  'a dead process causes downtime only until the monitors agree, and no object is lost',
  passes(cephCrash),
);

test(
  'a silent OSD causes downtime for the heartbeat grace period, and no object is lost',
  passes(cephSilence),
);

test(
  'clients wait while they are partitioned with one machine, or a machine receives no packets',
  passes(cephCuts),
);

test('with fewer copies than min_size, requests wait and no object is lost', passes(cephBlackout));

test(
  'a partition between two of three machines blocks writes for as long as it lasts',
  fails(cephBridge, ['rto.all']),
);

import { fails, passes, test } from '../support/scenario-test.ts';
import { ledgerDirect, ledgerDirectBattery, ledgerNoBarriers } from './drives.ts';

test(
  'O_DIRECT writes without a flush are lost with the drive cache',
  fails(ledgerDirect, ['lost-writes']),
);

test('a battery-backed drive keeps O_DIRECT writes', passes(ledgerDirectBattery));

test('without barriers, flushed writes are lost too', fails(ledgerNoBarriers, ['lost-writes']));

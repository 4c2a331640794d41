import { ledgerDirect, ledgerDirectBattery, ledgerNoBarriers } from './drives.ts';
import { fails, passes, test } from './support/claims.ts';

test(
  'O_DIRECT without a flush is lost with the drive’s cache',
  fails(ledgerDirect, ['lost-writes']),
);

test('a battery saves it', passes(ledgerDirectBattery));

test('without barriers a flush saves nothing', fails(ledgerNoBarriers, ['lost-writes']));

import { fails, test } from '../support/claims.ts';
import { ledgerPowerCut } from './scenarios.ts';

test(
  'the harness sees the writes that a power cut takes from a server that does not flush',
  fails(ledgerPowerCut, ['lost-writes']),
);

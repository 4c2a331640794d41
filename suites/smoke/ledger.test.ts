import { fails, test } from '../support/scenario-test.ts';
import { ledgerPowerCut } from './scenarios.ts';

test(
  'the harness detects the writes that a server without flushing loses in a power cut',
  fails(ledgerPowerCut, ['lost-writes']),
);

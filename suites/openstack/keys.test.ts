import { fails, passes, test } from '../support/scenario-test.ts';
import { keystoneKeysDiffer, keystoneKeysEnough, keystoneKeysTooFew } from './keys.ts';

test(
  'Keystones with different keys reject each other’s tokens',
  fails(keystoneKeysDiffer, ['refused-tokens']),
);

test(
  'Keystones reject tokens whose key has been rotated out',
  fails(keystoneKeysTooFew, ['refused-tokens']),
);

test(
  'with enough keys, no token is rejected despite frequent rotation',
  passes(keystoneKeysEnough),
);

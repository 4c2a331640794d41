import { keystoneKeysDiffer, keystoneKeysEnough, keystoneKeysTooFew } from './openstack-keys.ts';
import { fails, passes, test } from './support/claims.ts';

test(
  'Keystones with keys of their own refuse each other’s tokens',
  fails(keystoneKeysDiffer, ['refused-tokens']),
);

test(
  'so do those whose keys are gone before their tokens',
  fails(keystoneKeysTooFew, ['refused-tokens']),
);

test(
  'with enough keys no token is refused, however often they are rotated',
  passes(keystoneKeysEnough),
);

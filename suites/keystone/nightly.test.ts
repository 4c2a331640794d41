import { fails, passes, test } from '../support/scenario-test.ts';
import { keystoneClockAhead, keystoneClockFarAhead, keystoneHalfIll } from './nightly.ts';

test('no grey failure of a controller loses a project', passes(keystoneHalfIll));

test(
  'a clock that is a few seconds ahead causes no token to be rejected',
  passes(keystoneClockAhead),
);

test(
  'a clock that is ahead by more than the token lifetime causes tokens to be rejected',
  fails(keystoneClockFarAhead, ['refused-tokens']),
);

import { passes, test } from '../support/scenario-test.ts';
import { pacemakerIscsi, pacemakerReplicated, pacemakerWeb } from './services.ts';

test(
  'a virtual IP with nginx recovers in the predicted time, however its node fails',
  passes(pacemakerWeb),
);

test(
  'a replicated MariaDB recovers in the predicted time, and loses nothing',
  passes(pacemakerReplicated),
);

test('a MariaDB on an iSCSI disk recovers in the predicted time', passes(pacemakerIscsi));

import { pacemakerIscsi, pacemakerReplicated, pacemakerWeb } from './pacemaker-services.ts';
import { passes, test } from './support/claims.ts';

test(
  'a virtual IP with nginx recovers in the predicted time, however its node fails',
  passes(pacemakerWeb),
);

test(
  'a replicated MariaDB recovers in the predicted time, and loses nothing',
  passes(pacemakerReplicated),
);

test('a MariaDB on an iSCSI disk recovers in the predicted time', passes(pacemakerIscsi));

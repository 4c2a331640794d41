import { pacemakerIscsi, pacemakerReplicated, pacemakerWeb } from './pacemaker-services.ts';
import { passes, test } from './support/claims.ts';

test(
  'an address with nginx is back in the foretold time, however its node goes',
  passes(pacemakerWeb),
);

test('so is a replicated MariaDB, and it loses nothing', passes(pacemakerReplicated));

test('so is a MariaDB on an iSCSI disk', passes(pacemakerIscsi));

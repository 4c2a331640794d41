import { passes, test } from '../support/scenario-test.ts';
import { pacemakerIscsi, pacemakerReplicated } from './services.ts';

test(
  'a replicated MariaDB recovers in the predicted time, and loses nothing',
  passes(pacemakerReplicated),
);

test('a MariaDB on an iSCSI disk recovers in the predicted time', passes(pacemakerIscsi));

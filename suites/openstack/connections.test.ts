import { unread } from '../support/outcome.ts';
import { fails, test } from '../support/scenario-test.ts';
import { openstackIdlePools } from './connections.ts';

test(
  'an API hangs if its idle connections had the database virtual IP as their source and that moves',
  fails(openstackIdlePools, ['rto.redundancy', 'nodes-down'], {
    unknown: unread('phantoms', 'duplicates'),
  }),
);

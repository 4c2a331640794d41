import { ordersWereInFlight } from '../support/orders.ts';
import { passes, test } from '../support/scenario-test.ts';
import { openstackHastyRestart } from './basic.ts';

// A broker node needs longer to restart than the three stops take, so all are down at once, as in openstack-broker-restart.
test(
  'OpenStack recovers from a rolling restart that does not wait for services',
  passes(openstackHastyRestart, { also: ordersWereInFlight }),
);

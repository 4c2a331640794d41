import { ordersWereInFlight } from '../support/orders.ts';
import { passes, test } from '../support/scenario-test.ts';
import { controlPlanePowerServices, openstackHastyRestart } from './basic.ts';

test(
  'after a controller loses power, users are served again, no service stays unresponsive, and no row is lost',
  passes(controlPlanePowerServices, { or: ordersWereInFlight }),
);

test(
  'OpenStack recovers from a rolling restart that does not wait for services',
  passes(openstackHastyRestart, { or: ordersWereInFlight }),
);

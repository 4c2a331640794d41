import { ordersWereInFlight } from '../support/orders.ts';
import { passes, test } from '../support/scenario-test.ts';
import { controlPlanePowerServices } from './basic.ts';

test(
  'after a controller loses power, users are served again, no service stays unresponsive, and no row is lost',
  passes(controlPlanePowerServices, { also: ordersWereInFlight }),
);

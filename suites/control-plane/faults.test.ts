import { aNodeStayedDown } from '../support/rabbitmq-defects.ts';
import { passes, test } from '../support/scenario-test.ts';
import { controlPlaneKills, controlPlaneRolling } from './basic.ts';

test(
  'each controller loses power in turn: services recover as predicted, and nothing is lost',
  passes(controlPlaneRolling, { or: aNodeStayedDown }),
);

test(
  'each service is killed on the node that leads it: it recovers as predicted, and nothing is lost',
  passes(controlPlaneKills),
);

import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import { expectBrokerReturns } from '../support/rabbitmq-returns.ts';
import { passes, test } from '../support/scenario-test.ts';
import { controlPlaneKills, controlPlaneReplace, controlPlaneRolling } from './basic.ts';

test(
  'each controller loses power in turn: services recover as predicted, and nothing is lost',
  passes(controlPlaneRolling),
  expectBrokerReturns,
);

test(
  'each service is killed on the node that leads it: it recovers as predicted, and nothing is lost',
  passes(controlPlaneKills),
);

test(
  'a replaced controller rejoins every cluster, and RabbitMQ has no stream that the scenario lacks',
  passes(controlPlaneReplace),
  (report) => expect(loggedBy(report, /blackstart-stream|could not auto-cluster/)).toEqual([]),
);

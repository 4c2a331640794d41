import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import { ordersWereInFlight } from '../support/orders.ts';
import type { Outcome } from '../support/outcome.ts';
import { PAUSES } from '../support/rabbitmq-defects.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, test } from '../support/scenario-test.ts';
import { openstackBrokerSilent } from './broker.ts';

/** The resumed node may pause itself and rejoin, as in rabbitmq-frozen. Orders may be lost either way. */
function rejoined(report: Report): Outcome | undefined {
  const inTime = report.verdict.judgements.some(
    ({ measure, verdict }) => measure.name === 'rto.redundancy' && verdict === 'pass',
  );
  if (!inTime || loggedBy(report, PAUSES).length === 0) return undefined;
  return {
    ...ordersWereInFlight(report),
    name: 'the node paused itself and rejoined',
    failsBy: [],
  };
}

function lostOrders(report: Report): Outcome | undefined {
  const orders = ordersWereInFlight(report);
  return orders && { ...orders, failsBy: ['rto.redundancy'] };
}

test(
  'a broker node that hung stays partitioned, and OpenStack recovers when that node is restarted',
  fails(openstackBrokerSilent, ['rto.redundancy'], { or: rejoined, also: lostOrders }),
  (report) =>
    expect([
      ...loggedBy(report, /running_partitioned_network/),
      ...loggedBy(report, PAUSES),
    ]).toContain('controller-2'),
);

import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import { ordersWereInFlight } from '../support/orders.ts';
import type { Outcome } from '../support/outcome.ts';
import { PAUSES } from '../support/rabbitmq-pauses.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, test } from '../support/scenario-test.ts';
import { openstackBrokerSilent } from './broker.ts';

/**
 * A service that has missed a reply queue for a minute drops all replies to it for another minute
 * (ObsoleteReplyQueuesCache of oslo.messaging). So orders may be lost from the hang until a minute
 * after the restart: for 130 s, at 0.15 a second.
 */
const LOST_WITH_DROPPED_REPLIES = 20;

function lostOrders(report: Report): Outcome | undefined {
  const orders = ordersWereInFlight(report);
  if (!orders?.mayFail || loggedBy(report, /doesn't exist, drop reply/).length === 0) return orders;
  return {
    ...orders,
    name: `a service dropped replies, and ${orders.name}`,
    mayFail: orders.mayFail.map((limit) => ({ ...limit, atMost: LOST_WITH_DROPPED_REPLIES })),
  };
}

/** The resumed node may pause itself and rejoin, as in rabbitmq-frozen. Orders may be lost either way. */
function rejoined(report: Report): Outcome | undefined {
  const inTime = report.verdict.judgements.some(
    ({ measure, verdict }) => measure.name === 'rto.redundancy' && verdict === 'pass',
  );
  if (!inTime || loggedBy(report, PAUSES).length === 0) return undefined;
  return {
    ...lostOrders(report),
    name: 'the node paused itself and rejoined',
    failsBy: [],
  };
}

function stayedApartAndLostOrders(report: Report): Outcome | undefined {
  const orders = lostOrders(report);
  return orders && { ...orders, failsBy: ['rto.redundancy'] };
}

test(
  'a broker node that hung stays partitioned, and OpenStack recovers when that node is restarted',
  fails(openstackBrokerSilent, ['rto.redundancy'], {
    or: rejoined,
    also: stayedApartAndLostOrders,
  }),
  (report) =>
    expect([
      ...loggedBy(report, /running_partitioned_network/),
      ...loggedBy(report, PAUSES),
    ]).toContain('controller-2'),
);

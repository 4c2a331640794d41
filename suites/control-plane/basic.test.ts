import type { Outcome } from '../support/outcome.ts';
import { expectBrokerReturns } from '../support/rabbitmq-returns.ts';
import type { Report } from '../support/scenario-test.ts';
import { passes, test } from '../support/scenario-test.ts';
import { controlPlaneBlackStart, controlPlanePower } from './basic.ts';

test(
  'after the controller with the virtual IPs loses power, every service recovers as predicted and loses nothing',
  passes(controlPlanePower),
  expectBrokerReturns,
);

/** The times (ms) at which the lost Redis writes were acknowledged. */
const lostOfRedis = ({ history, measurements }: Report): readonly number[] =>
  measurements
    .filter(({ measure }) => measure.name === 'rpo')
    .flatMap(({ findings }) => findings)
    .filter(({ subject }) => subject.workload === 'coordination')
    .flatMap(({ evidence }) => evidence.map((position) => history.events.at(position)))
    .flatMap((event) => (event?.type === 'ok' ? [event.t] : []));

/** The time (ms) of the first Sentinel failover after the power cut. Infinity if there was none. */
function replacedAt({ history }: Report): number {
  const [injection] = history.events.of('injected');
  const begun = history.events
    .of('log')
    .filter(({ line, t }) => line.includes('+try-failover') && t > (injection?.t ?? Infinity));
  return Math.min(...begun.map(({ t }) => t));
}

/** The old primary accepts 25 writes a second, until the sentinels reconfigure it about 10 s later. */
const LOST_AT_MOST = 25 * 15;

/**
 * A known Redis race (docs/reference/known-defects.md#sentinel-replaces-a-primary-that-has-just-returned). Sentinels that return before the primary's
 * controller may replace the primary just as it returns. The writes that it acknowledges before it
 * learns of that are lost. No earlier write may be lost, and none of another service.
 */
function sentinelReplacedReturningPrimary(report: Report): Outcome | undefined {
  const lost = lostOfRedis(report);
  if (lost.length === 0 || Math.min(...lost) <= replacedAt(report)) return undefined;
  return {
    name: 'Sentinel replaced a Redis primary that had just returned',
    failsBy: [],
    mayFail: [{ measure: 'lost-writes', workload: 'coordination', atMost: LOST_AT_MOST }],
  };
}

test(
  'all controllers lose power at once: nothing that was acknowledged is lost',
  passes(controlPlaneBlackStart, { or: sentinelReplacedReturningPrimary }),
);

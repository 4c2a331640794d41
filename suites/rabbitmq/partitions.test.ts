import { expect } from 'vitest';
import { rto } from '../../lib/index.ts';
import { loggedBy } from '../support/logs.ts';
import { measuredValue, type Outcome, unread } from '../support/outcome.ts';
import { load } from '../support/rabbitmq.ts';
import { aPausingNodeConfirmed, PAUSES } from '../support/rabbitmq-pauses.ts';
import { expectReturn } from '../support/rabbitmq-returns.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import {
  BRIDGE_RETURN_MS,
  CUT_MS,
  FROZEN_MS,
  PAUSED_MS,
  rabbitmqAutoheal,
  rabbitmqFrozen,
  rabbitmqIgnore,
  rabbitmqLatePause,
  rabbitmqMirroredCuts,
  rabbitmqQuorumCuts,
} from './partitions.ts';

/** The time until all clients were served again after a fault, which is numbered from 1. */
function allServed({ measurements }: Report, injection: number): number | undefined {
  const found = measurements
    .find(({ measure }) => measure.name === 'rto.all')
    ?.findings.find(({ subject }) => subject.faultIndex === injection - 1);
  return measuredValue(found);
}

/**
 * The number of operations that were sent and succeeded in the last seconds of the bridge
 * partition.
 */
function servedByBridge({ history }: Report): number {
  const isBridge = ({ index }: { readonly index: number }) => index === 3;
  const from = history.events.of('injected').find(isBridge)?.t ?? Number.NaN;
  const until = history.events.of('healed').find(isBridge)?.t ?? Number.NaN;
  return [...history.events.operations('queue')].filter(
    ({ outcome, invokedAt, settledAt }) =>
      outcome === 'ok' && invokedAt > from + PAUSED_MS && settledAt < until,
  ).length;
}

test(
  'a mirrored queue loses no message if its leader is cut off, and the clients reach the other nodes',
  passes(rabbitmqMirroredCuts, { or: aPausingNodeConfirmed }),
);

test(
  'a leader whose clients reach no other node confirms their messages until it pauses, and they are lost',
  fails(rabbitmqLatePause, ['lost-writes']),
);

test(
  'a quorum queue loses no message in any partition, but is unavailable during a bridge in which both ends pause',
  passes(rabbitmqQuorumCuts),
  (report) => {
    // The leader has paused, and its clients reach no other node.
    expect(allServed(report, 3)).toBeGreaterThan(CUT_MS);
    const paused = loggedBy(report, /Partial partition detected/);
    expect(paused).not.toEqual([]);
    expect(servedByBridge(report) === 0).toBe(paused.length > 1);
    expectReturn(report, { fault: 4, usualMs: BRIDGE_RETURN_MS }, rto.redundancy.atMost);
  },
);

test(
  'with ignore, both sides of a partition keep serving and one side’s messages are lost',
  fails(rabbitmqIgnore, ['two-primaries', 'lost-writes']),
);

/** In 3.13, autoheal usually restarts the leader, rabbitmq-1, and one of its peers too. The queue can then hang (docs/reference/known-defects.md#other-defects-of-rabbitmq). */
function bothSidesRestarted(report: Report): Outcome | undefined {
  const restarted = loggedBy(report, /Autoheal: we were selected to restart/);
  if (!restarted.includes('rabbitmq-1') || restarted.length < 2) return undefined;
  return {
    name: 'autoheal restarted nodes on both sides',
    failsBy: ['two-primaries', 'lost-writes'],
    mayBeUnknown: unread('phantoms'),
  };
}

test(
  'with autoheal, both sides of a partition keep serving, and messages are discarded when it ends',
  fails(rabbitmqAutoheal, ['two-primaries', 'lost-writes'], { also: bothSidesRestarted }),
);

/**
 * A resumed node finds its peers gone and pings them. Whether it pauses depends on which replies
 * first (docs/reference/known-defects.md#a-frozen-node-causes-split-brain). If it pauses in time, there is no split brain, and it can lose only
 * what it confirmed before it paused: at most the messages that waited for it.
 */
function theFrozenNodePaused(report: Report): Outcome | undefined {
  if (loggedBy(report, PAUSES).length === 0 || firstValue(report, 'two-primaries') !== 0)
    return undefined;
  const atMost = (load.ratePerSecond * (FROZEN_MS + PAUSED_MS)) / 1_000;
  return {
    name: 'the frozen node paused itself',
    failsBy: [],
    // The scenario does not wait until the paused node is back.
    mayFail: [
      { measure: 'lost-writes', atMost },
      { measure: 'unhealthy', atMost: 1 },
    ],
    mayBeUnknown: /no final read of [^,]* \(live\)/,
  };
}

test(
  'with pause_minority, a node that was frozen resumes as a second leader, and messages are lost',
  fails(rabbitmqFrozen, ['two-primaries', 'lost-writes'], { or: theFrozenNodePaused }),
);

import { expect, type TestContext } from 'vitest';
import { consoleReport, type Report } from '../../lib/index.ts';
import { aNodeStayedDown } from '../support/rabbitmq-defects.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  CUT_MS,
  PAUSED_MS,
  rabbitmqAutoheal,
  rabbitmqFrozen,
  rabbitmqIgnore,
  rabbitmqMirroredCuts,
  rabbitmqQuorumCuts,
} from './partitions.ts';

/** The time until all clients were served again after a fault, which is numbered from 1. */
function allServed({ measurements }: Report, injection: number): number | undefined {
  const found = measurements
    .find(({ measure }) => measure.name === 'rto.all')
    ?.findings.find(({ subject }) => subject.blow === injection - 1);
  return found?.status === 'known' ? found.value : undefined;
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
  'a mirrored queue loses no message in any partition',
  passes(rabbitmqMirroredCuts, { unless: aNodeStayedDown }),
  (report) => {
    // The leader has paused, and its clients reach no other node.
    expect(allServed(report, 3)).toBeGreaterThan(CUT_MS);
    expect(servedByBridge(report)).toBeGreaterThan(0);
  },
);

test(
  'a quorum queue loses no message in any partition, but is unavailable during a bridge',
  passes(rabbitmqQuorumCuts, { unless: aNodeStayedDown }),
  (report) => {
    expect(allServed(report, 3)).toBeGreaterThan(CUT_MS);
    expect(servedByBridge(report)).toBe(0);
  },
);

test(
  'with ignore, both sides of a partition keep serving and one side’s messages are lost',
  fails(rabbitmqIgnore, ['two-primaries', 'lost-writes']),
);

test(
  'with autoheal, both sides of a partition keep serving and one side’s messages are discarded',
  fails(rabbitmqAutoheal, ['two-primaries', 'lost-writes']),
);

/**
 * The log lines with which RabbitMQ pauses: its peers had disconnected from it, or it sees too few
 * of them.
 */
const PAUSES =
  /We will therefore pause until the \*entire\* cluster recovers|Cluster minority\/secondary status detected/;

/**
 * Skips the test if the frozen node paused itself, because there is then no split brain to see. A
 * resumed node finds its peers gone and pings them. Whether it pauses depends on which replies
 * first (docs/systems/rabbitmq.md). The only failure allowed in such a run is the loss of messages
 * that it confirmed before it paused.
 */
function theFrozenNodePaused(report: Report, { skip }: TestContext): boolean {
  const { doubts, judgements } = report.verdict;
  const failed = judgements.filter(({ verdict }) => verdict === 'fail');
  const names = failed.map(({ measure }) => measure.name);
  const paused = report.history.events.of('log').some(({ line }) => PAUSES.test(line));
  if (!paused || names.includes('two-primaries')) return false;
  const words = consoleReport(report, { colour: 'no' });
  expect(
    names.filter((name) => name !== 'lost-writes'),
    words,
  ).toEqual([]);
  expect(report.verdict.kind, words).not.toBe('error');
  expect(doubts, words).toEqual([]);
  return skip('the frozen node paused itself in this run: docs/systems/rabbitmq.md');
}

test(
  'with pause_minority, a node that was frozen resumes as a second leader, and messages are lost',
  fails(rabbitmqFrozen, ['two-primaries', 'lost-writes'], { unless: theFrozenNodePaused }),
);

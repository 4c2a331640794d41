import { expect, type TestContext } from 'vitest';
import { consoleReport, type Report } from '../lib/index.ts';
import {
  CUT_MS,
  PAUSED_MS,
  rabbitmqAutoheal,
  rabbitmqFrozen,
  rabbitmqIgnore,
  rabbitmqMirroredCuts,
  rabbitmqQuorumCuts,
} from './rabbitmq-cuts.ts';
import { fails, passes, test } from './support/claims.ts';
import { aNodeStayedAway } from './support/rabbitmq-defects.ts';

/** How long after a blow, counted from 1, all clients were served again. */
function allServed({ measurements }: Report, blow: number): number | undefined {
  const found = measurements
    .find(({ measure }) => measure.name === 'rto.all')
    ?.findings.find(({ subject }) => subject.blow === blow - 1);
  return found?.status === 'known' ? found.value : undefined;
}

/** How much was sent in the last seconds of the bridge, and answered well while it stood. */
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
  'however nodes are cut from each other, a mirrored queue loses no message',
  passes(rabbitmqMirroredCuts, { unless: aNodeStayedAway }),
  (report) => {
    // The leader has paused, and its clients hear nobody else.
    expect(allServed(report, 3)).toBeGreaterThan(CUT_MS);
    expect(servedByBridge(report)).toBeGreaterThan(0);
  },
);

test(
  'a quorum queue neither, but a bridge, in which each node hears a majority, takes it away',
  passes(rabbitmqQuorumCuts, { unless: aNodeStayedAway }),
  (report) => {
    expect(allServed(report, 3)).toBeGreaterThan(CUT_MS);
    expect(servedByBridge(report)).toBe(0);
  },
);

test(
  'with ignore both sides of a partition go on, and one side’s messages are lost',
  fails(rabbitmqIgnore, ['two-primaries', 'lost-writes']),
);

test(
  'with autoheal both sides of a partition go on, and one side’s messages are thrown away',
  fails(rabbitmqAutoheal, ['two-primaries', 'lost-writes']),
);

/** By which RabbitMQ says that it pauses: it has found that peers had parted from it, or that it sees too few. */
const PAUSES =
  /We will therefore pause until the \*entire\* cluster recovers|Cluster minority\/secondary status detected/;

/**
 * A node that goes on finds its peers gone, asks who is there, and pauses or not by which of them answers first
 * (docs/systems/rabbitmq.md). Where it did pause there are no two leaders to be seen; the test is skipped with that
 * reason. Nothing else that is known may be wrong then but what it confirmed, and lost, before it had paused.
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
  return skip('the frozen node paused, for once: docs/systems/rabbitmq.md');
}

test(
  'with pause_minority a node that was frozen goes on beside the others, and messages are lost',
  fails(rabbitmqFrozen, ['two-primaries', 'lost-writes'], { unless: theFrozenNodePaused }),
);

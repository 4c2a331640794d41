import { expect, type TestContext } from 'vitest';
import { consoleReport, type Report } from '../../lib/index.ts';

/**
 * Log lines of defects in RabbitMQ 3.10.8 on Erlang 25. They occur at random, and keep a node that
 * paused down until it is restarted (docs/systems/rabbitmq.md).
 */
const defects = {
  'failed_to_start_child,rabbit_mgmt_external_stats': 'its management agent could not start',
  'Global hang workaround: global state on': 'its start hangs in Erlang’s global',
};

const defectIn = ({ history }: Report): string | undefined =>
  Object.entries(defects).find(([sign]) =>
    history.events.of('log').some(({ line }) => line.includes(sign)),
  )?.[1];

/** The next fault is not injected while a node is still down. */
const NOT_INJECTED = /\bfault \d+ was not injected, because the cluster had not recovered/;

/**
 * Skips the test, with the reason, if one of these defects kept a node down after a partition.
 * The test still fails on any other failed assertion, on any other inconclusive result, and on an error.
 */
export function aNodeStayedDown(report: Report, { skip }: TestContext): boolean {
  const { kind, doubts, judgements } = report.verdict;
  const defect = defectIn(report);
  if (kind === 'pass' || defect === undefined) return false;
  const words = consoleReport(report, { colour: 'no', verbose: true });
  expect(['fail', 'unknown'], words).toContain(kind);
  expect(
    doubts.filter((reason) => !NOT_INJECTED.test(reason)),
    words,
  ).toEqual([]);
  const failed = judgements.filter(({ verdict }) => verdict === 'fail');
  const elsewhere = failed.filter(
    ({ measure }) => !['rto.redundancy', 'nodes-down'].includes(measure.name),
  );
  expect(elsewhere, words).toEqual([]);
  return skip(`a node of RabbitMQ 3.10 stayed down (${defect}): docs/systems/rabbitmq.md`);
}

import { expect } from 'vitest';
import { SLOW_RETURN_MS } from '../../lib/clusters/built-in/rabbitmq/predict.ts';
import type { Assertion } from '../../lib/history/format/assertion.ts';
import { ofFault, ofSystem, rto, seconds } from '../../lib/index.ts';
import { type Report, reportOf } from '../../lib/judge/verdict/report.ts';

/** The log line with which RabbitMQ frees a node whose start hangs (docs/reference/known-defects.md#a-starting-node-hangs). */
const FREED = /global hang workaround: faking nodedown/;

/** From the end of a fault until the broker of a control plane has all its mirrors again. Measured: 21 s on a busy host. */
const CONTROLLER_RETURN_MS = seconds(40);

/** Checks that the broker of a control plane regains full redundancy in time after every fault. */
export function expectBrokerReturns(report: Report): void {
  const { events } = report.history;
  for (const { index, t } of events.of('injected')) {
    const healedAt = events.of('healed').find((one) => one.index === index)?.t ?? t;
    expectReturn(report, { fault: index + 1, usualMs: healedAt - t + CONTROLLER_RETURN_MS }, (ms) =>
      ofSystem('rabbitmq', rto.redundancy.atMost(ms)),
    );
  }
}

/**
 * Checks a recovery that waits for a returning node. The limit is `usualMs`. Only if RabbitMQ had to free a
 * node after this fault, which is numbered from 1, is it a slow return with a longer limit.
 */
export function expectReturn(
  { history, measurements }: Report,
  { fault, usualMs }: { readonly fault: number; readonly usualMs: number },
  atMost: (limitMs: number) => Assertion,
): void {
  const startOf = (index: number): number =>
    history.events.of('injected').find((one) => one.index === index)?.t ?? Infinity;
  const [from, until] = [startOf(fault - 1), startOf(fault)];
  const isSlow = history.events
    .of('log')
    .some(({ t, line }) => t >= from && t < until && FREED.test(line));
  const assertion = ofFault(fault, atMost(usualMs + (isSlow ? SLOW_RETURN_MS : 0)));
  const measures = measurements.map(({ measure }) => measure);
  const { judgements } = reportOf(history, measures, [assertion]).verdict;
  const own = judgements.filter(({ measure }) => measure.name === assertion.measure);
  expect(own).not.toEqual([]);
  const missed = own.filter(({ verdict, heldUpBy }) => verdict !== 'pass' && heldUpBy !== 'host');
  expect(missed.map(({ because }) => because)).toEqual([]);
}

import type { Variation } from './outcome.ts';

/**
 * The log lines with which RabbitMQ pauses: its peers had disconnected from it, or it sees too few
 * of them.
 */
export const PAUSES =
  /We will therefore pause until the \*entire\* cluster recovers|Cluster minority\/secondary status detected/;

/** From the log line of a pause until the node has closed its connections. Measured: 1.1 s. */
const STOPS_WITHIN_MS = 3_000;

/**
 * A minority node of 3.13 can confirm a message on a new channel while it stops (docs/systems/rabbitmq.md). The run
 * must then fail for that loss, and may lose no more than the node confirmed in that time.
 */
export const aPausingNodeConfirmed: Variation = ({ history: { events }, verdict }) => {
  const lost = verdict.judgements.find(
    ({ measure, verdict }) => measure.name === 'lost-writes' && verdict === 'fail',
  );
  const pauses = events.of('log').filter(({ line }) => PAUSES.test(line));
  const confirmed = [...events.operations(lost?.finding.subject.workload ?? '')].filter(
    ({ f, outcome, machine, settledAt }) =>
      f === 'send' &&
      outcome === 'ok' &&
      pauses.some(
        (pause) =>
          pause.machine === machine && settledAt > pause.t && settledAt < pause.t + STOPS_WITHIN_MS,
      ),
  );
  if (lost === undefined || confirmed.length === 0) return undefined;
  return {
    name: 'a minority node confirmed a message while it paused',
    failsBy: [],
    mayFail: [{ measure: 'lost-writes', atMost: confirmed.length }],
  };
};

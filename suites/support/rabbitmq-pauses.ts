import type { Variation } from './outcome.ts';

/**
 * The log lines with which RabbitMQ pauses: its peers had disconnected from it, or it sees too few
 * of them.
 */
export const PAUSES =
  /We will therefore pause until the \*entire\* cluster recovers|Cluster minority\/secondary status detected/;

/** A node logs its pause up to 4 s after it has lost its peers, and closes its connections up to 3.2 s later. */
const AROUND_PAUSE_MS = 4_500;

/**
 * A minority node of 3.13 confirms messages on a new channel until it has paused (docs/reference/known-defects.md#a-minority-pauses-late). If a client
 * reconnects to it in that time, the run may fail for a short split brain, and may lose what the node confirmed.
 */
export const aPausingNodeConfirmed: Variation = ({ history: { header, events } }) => {
  const pauses = events.of('log').filter(({ line }) => PAUSES.test(line));
  const workload = header.workloads.find(({ system }) => system === 'rabbitmq')?.name ?? '';
  const end = events.of('healed').at(-1)?.t ?? 0;
  const confirmed = [...events.operations(workload)].filter(
    ({ f, outcome, machine, settledAt }) =>
      f === 'send' &&
      outcome === 'ok' &&
      settledAt < end &&
      pauses.some(
        (pause) => pause.machine === machine && Math.abs(settledAt - pause.t) < AROUND_PAUSE_MS,
      ),
  );
  if (confirmed.length === 0) return undefined;
  return {
    name: 'a minority node confirmed messages before it paused',
    failsBy: [],
    mayFail: [
      { measure: 'lost-writes', workload, atMost: confirmed.length },
      { measure: 'rpo', workload, atMost: 2 * AROUND_PAUSE_MS },
      { measure: 'two-primaries', atMost: 2 * AROUND_PAUSE_MS },
    ],
  };
};

import { type History, memoizePerHistory } from './events.ts';

/**
 * The error code of an operation that failed only because of the test environment: the load has
 * used up the cloud's capacity, or a client was redirected to an address outside the run. Its
 * message names the cause.
 */
export const RUN_LIMIT = 'RUN_LIMIT';

/**
 * The message of the first such operation. A lack of space during the fault `disk-full` does not
 * count, because the fault caused it.
 */
export const runLimitIn = memoizePerHistory(search);

function search({ header, events }: History): string | undefined {
  const fullDisks = events
    .of('injection')
    .filter(({ fault }) => fault === 'disk-full')
    .map(({ t: from, index, step }) => ({
      from,
      until:
        events.of('healed').find((one) => one.index === index && one.step === step)?.t ??
        events.endMs,
    }));
  for (const { name } of header.workloads) {
    for (const { error, due, settledAt } of events.operations(name)) {
      if (error?.code !== RUN_LIMIT) continue;
      if (fullDisks.every(({ from, until }) => settledAt < from || due > until))
        return error.message;
    }
  }
  return undefined;
}

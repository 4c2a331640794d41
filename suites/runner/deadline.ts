import { UsageError } from '../../lib/core/errors/errors.ts';

/** The time at which a test run is stopped. */
export interface Deadline {
  /** Counted from the start of `npm test`. */
  readonly minutes: number;
  /** Since 1970, ms. */
  readonly endsAt: number;
}

/** The deadline that BLACKSTART_TEST_MINUTES sets, if any. */
export function deadlineFrom(env: NodeJS.ProcessEnv): Deadline | undefined {
  const { BLACKSTART_TEST_MINUTES: wanted = '', BLACKSTART_TEST_STARTED_AT: startedAt } = env;
  if (wanted === '') return undefined;
  const minutes = Number(wanted);
  if (!(minutes > 0)) {
    throw new UsageError(
      `BLACKSTART_TEST_MINUTES is ${wanted}; expected a number of minutes above 0`,
      { hint: 'Set it to a number such as 60, or unset it to run without a deadline.' },
    );
  }
  return { minutes, endsAt: Number(startedAt ?? Date.now()) + minutes * 60_000 };
}

/** Minutes as a timeout for a child process: whole milliseconds, and not 0, which means no limit. */
export const timeoutOf = (minutes: number): number => Math.max(1, Math.round(minutes * 60_000));

import { UsageError } from '../../lib/core/errors.ts';

/** By when a test run must have ended, and how long it may take in all. */
export interface Limit {
  readonly minutes: number;
  /** Since 1970, ms. */
  readonly endsAt: number;
}

/** What BLACKSTART_TEST_MINUTES says; undefined where there is no limit. */
export function limitFrom(env: NodeJS.ProcessEnv): Limit | undefined {
  const { BLACKSTART_TEST_MINUTES: wanted = '', BLACKSTART_TEST_STARTED_AT: startedAt } = env;
  if (wanted === '') return undefined;
  const minutes = Number(wanted);
  if (!(minutes > 0)) {
    throw new UsageError(
      `BLACKSTART_TEST_MINUTES is ${wanted}; expected a number of minutes above 0`,
      {
        hint: 'Name one, as 60, or unset it: then everything runs.',
      },
    );
  }
  return { minutes, endsAt: Number(startedAt ?? Date.now()) + minutes * 60_000 };
}

/** So many minutes as Node takes them for a program: whole milliseconds, and not 0, which is no limit. */
export const timeoutOf = (minutes: number): number => Math.max(1, Math.round(minutes * 60_000));

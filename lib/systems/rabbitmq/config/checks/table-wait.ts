import type { Caveat } from '../../../../core/product/caveat.ts';
import { lastOf, type ParsedSetting } from '../../../../core/product/parsed-setting.ts';

/** RabbitMQ's defaults: mnesia_table_loading_retry_timeout in ms, and the number of attempts. */
const TIMEOUT_MS = 30_000;
const TIMES = 10;

/** No node starts faster than this, so a shorter wait is useless. */
const MIN_WAIT_MS = 5_000;

/**
 * Warns about a very short wait for Mnesia tables. A node that starts before the others waits for
 * their tables, and stops after the last attempt: rabbit_table:wait.
 */
export function shortTableWait(settings: readonly ParsedSetting[]): readonly Caveat[] {
  const timeout = lastOf(settings, 'mnesia_table_loading_retry_timeout');
  const limit = lastOf(settings, 'mnesia_table_loading_retry_limit');
  const setting = timeout ?? limit;
  const waitMs = Number(timeout?.value ?? TIMEOUT_MS) * Number(limit?.value ?? TIMES);
  if (setting === undefined || !(waitMs < MIN_WAIT_MS)) return [];
  const words = `rabbitmq waits ${waitMs / 1_000} s for the other nodes when it starts, and stops if none is up: ${setting.written} is ${timeout === undefined ? 'a number of attempts' : 'in ms'}`;
  return [{ setting, words }];
}

import type { Caveat } from '../../../core/product/caveat.ts';
import { lastOf, type ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { percentLikeDiskLimit } from './checks/disk-limit.ts';
import { blocksPublishers } from './checks/memory-limit.ts';
import { isInSchema, isKnownTerm, isLine } from './known-names.ts';
import { bytesOf } from './normalize.ts';

/**
 * Warnings about settings that RabbitMQ treats differently from what their author probably expects.
 */
export const rabbitmqCaveats = (settings: readonly ParsedSetting[]): readonly Caveat[] => [
  ...shortTableWait(settings),
  ...lateFlushes(settings),
  ...withoutPauseNodes(settings),
  ...percentLikeDiskLimit(settings),
  ...settings.flatMap((setting): readonly Caveat[] => {
    const { written } = setting;
    if (isLine(setting) && !isInSchema(written) && isKnownTerm(`rabbit.${written}`)) {
      const words = `rabbitmq does not start with ${written} in ${setting.file}: this setting belongs in advanced.config`;
      return [{ setting, words, stops: true }];
    }
    return blocksPublishers(setting)
      ? [{ setting, words: blockedMessage(setting), stops: true }]
      : [];
  }),
];

/**
 * Unsafe write modes of Ra, the Raft library of quorum queues: ra_log_wal, flush_pending and
 * post_notify_flush.
 */
const LATE_FLUSHES: Readonly<Record<string, string>> = {
  'raft.wal_write_strategy': 'sync_after_notify',
  'raft.wal_sync_method': 'none',
};

/** Warns about settings with which quorum queues confirm messages before they are on disk. */
const lateFlushes = (settings: readonly ParsedSetting[]): readonly Caveat[] =>
  settings
    .filter(({ name, value }) => LATE_FLUSHES[name] === value)
    .map((setting) => ({
      setting,
      words: `with ${setting.written} ${setting.value}, rabbitmq confirms messages of quorum queues before they are on disk: the last ones are lost when all machines lose power`,
    }));

const HANDLING = 'cluster_partition_handling';

/**
 * With pause_if_all_down, a node does not start unless the node list and the recovery mode are set
 * too: rabbit.schema.
 */
function withoutPauseNodes(settings: readonly ParsedSetting[]): readonly Caveat[] {
  const setting = lastOf(settings, HANDLING);
  if (setting?.value !== 'pause_if_all_down') return [];
  const of = `${HANDLING}.pause_if_all_down`;
  const missing = [`${of}.nodes.`, `${of}.recover`].filter(
    (key) => !settings.some(({ name }) => name.startsWith(key)),
  );
  if (missing.length === 0) return [];
  const keys = missing.map((key) => key.replace(/\.$/, '.1')).join(' and ');
  const words = `rabbitmq does not start with ${HANDLING} pause_if_all_down without ${keys}`;
  return [{ setting, words, stops: true }];
}

/** RabbitMQ's defaults: mnesia_table_loading_retry_timeout in ms, and the number of attempts. */
const TABLE_TIMEOUT_MS = 30_000;
const TABLE_RETRIES = 10;

/** No node starts faster than this, so a shorter wait is useless. */
const MIN_TABLE_WAIT_MS = 5_000;

/**
 * Warns about a very short wait for Mnesia tables. A node that starts before the others waits for
 * their tables, and stops after the last attempt: rabbit_table:wait.
 */
export function shortTableWait(settings: readonly ParsedSetting[]): readonly Caveat[] {
  const timeout = lastOf(settings, 'mnesia_table_loading_retry_timeout');
  const limit = lastOf(settings, 'mnesia_table_loading_retry_limit');
  const setting = timeout ?? limit;
  const waitMs = Number(timeout?.value ?? TABLE_TIMEOUT_MS) * Number(limit?.value ?? TABLE_RETRIES);
  if (setting === undefined || !(waitMs < MIN_TABLE_WAIT_MS)) return [];
  const words = `rabbitmq waits ${waitMs / 1_000} s for the other nodes when it starts, and stops if none is up: ${setting.written} is ${timeout === undefined ? 'a number of attempts' : 'in ms'}`;
  return [{ setting, words }];
}

function blockedMessage({ written, value }: ParsedSetting): string {
  // A fraction cannot have a missing unit.
  const bytes = /^[\d.]+$/.test(value) ? 0 : (bytesOf(value) ?? 0);
  const hint = bytes > 0 && bytes < 1_000_000 ? `; did you mean ${bytes}MB?` : '';
  return `rabbitmq itself needs more memory than ${written} allows (${bytes} bytes), so all publishers are blocked permanently${hint}`;
}

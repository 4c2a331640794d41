import type { Caveat } from '../../../../core/product/caveat.ts';
import type { ParsedSetting } from '../../../../core/product/parsed-setting.ts';

/**
 * Unsafe write modes of Ra, the Raft library of quorum queues: ra_log_wal, flush_pending and
 * post_notify_flush.
 */
const LATE: Readonly<Record<string, string>> = {
  'raft.wal_write_strategy': 'sync_after_notify',
  'raft.wal_sync_method': 'none',
};

/** Warns about settings with which quorum queues confirm messages before they are on disk. */
export const lateFlushes = (settings: readonly ParsedSetting[]): readonly Caveat[] =>
  settings
    .filter(({ name, value }) => LATE[name] === value)
    .map((setting) => ({
      setting,
      words: `with ${setting.written} ${setting.value}, rabbitmq confirms messages of quorum queues before they are on disk: the last ones are lost when all machines lose power`,
    }));

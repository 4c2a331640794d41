import {
  type DurabilitySetting,
  type Loss,
  NO_LOSS,
  NOTHING_LOST,
} from '../../../../model/product/durability.ts';
import {
  type ConfigTexts,
  lastOf,
  type ParsedSetting,
} from '../../../../model/product/parsed-setting.ts';
import { readGaleraServer } from './server-settings.ts';

/**
 * The data that may be lost with these settings. docs/reference/systems/galera.md lists where each loss was
 * measured.
 */
export function galeraLosses(texts: ConfigTexts): readonly DurabilitySetting[] {
  // Ignore the sections of the SST scripts.
  const settings = readGaleraServer(texts).settings.filter(({ section }) => section === '');
  return [commitLosses(settings), binaryLogLoss(settings)];
}

/**
 * If the binary log is on, crash recovery uses it to decide which transactions are committed.
 * Transactions missing from the binary log on disk are rolled back, even if InnoDB has flushed them
 * (https://mariadb.com/kb/en/group-commit-for-the-binary-log/).
 */
function binaryLogLoss(settings: readonly ParsedSetting[]): DurabilitySetting {
  const log = lastOf(settings, 'log_bin')?.value ?? '0';
  const value = log === '0' ? 'no log_bin' : (lastOf(settings, 'sync_binlog')?.value ?? '0');
  const loss = log === '0' || value === '1' ? NO_LOSS : UNFLUSHED_LOG;
  return { system: 'galera', knob: 'sync_binlog', value, ...loss };
}

const UNFLUSHED_LOG: Loss = {
  extent: 'some',
  loses: 'the last writes when all machines lose power, because log_bin is on',
};

/** Both options let a node continue without quorum: gcomm/src/pc_proto.cpp, handle_trans. */
const WITHOUT_MAJORITY = ['pc.ignore_quorum', 'pc.ignore_sb'];

/**
 * Which acknowledged commits may be lost. The result is reported under the well-known setting
 * innodb_flush_log_at_trx_commit, together with the other settings that affect the loss.
 *
 * @param settings the server's settings and the provider options
 */
function commitLosses(settings: readonly ParsedSetting[]): DurabilitySetting {
  const reported = (name: string, unset: string) => lastOf(settings, name)?.value ?? unset;
  const commit = effectiveFlushMode(reported('innodb_flush_log_at_trx_commit', '1'));
  // 3 is the numeric form of NOSYNC. With it, commits do not flush the log (trx0trx.cc) and
  // checkpoints do not flush the tables (buf0flu.cc).
  const isNeverFlushed = /^(NOSYNC|3)$/.test(reported('innodb_flush_method', 'O_DIRECT'));
  const isFlushedLater = isNeverFlushed || !/^[13]$/.test(commit);
  // The thread that flushes the log runs once a second.
  const everySeconds = Math.max(1, Number(reported('innodb_flush_log_at_timeout', '1')));
  const mayTearPages = reported('innodb_doublewrite', '1') === '0';
  const withoutMajority = WITHOUT_MAJORITY.filter((name) => reported(name, 'no') === 'yes');
  const beside = [
    isFlushedLater && everySeconds > 1 && `innodb_flush_log_at_timeout ${everySeconds}`,
    isNeverFlushed && 'innodb_flush_method nosync',
    mayTearPages && 'innodb_doublewrite 0',
    ...withoutMajority.map((name) => `${name} yes`),
  ];
  const byPower = [
    isFlushedLater && `${everySeconds > 1 ? `${everySeconds} s` : 'a second'} of writes`,
    isNeverFlushed && 'table data that the kernel has not written yet',
    mayTearPages && 'half-written table pages',
  ];
  const orKilled = commit === '0' ? ', or all processes are killed' : '';
  const lost = [
    byPower.some(Boolean) && `${listed(byPower)} when all machines lose power${orKilled}`,
    withoutMajority.length > 0 &&
      'the writes of one side of a network split, because both sides keep accepting writes',
  ];
  return {
    system: 'galera',
    knob: 'innodb_flush_log_at_trx_commit',
    value: beside.some(Boolean) ? `${commit} with ${listed(beside)}` : commit,
    extent: lost.some(Boolean) ? 'some' : 'none',
    loses: listed(lost) || NOTHING_LOST,
    ...(withoutMajority.length > 0 && !byPower.some(Boolean) && { needsPartition: true }),
  };
}

/** MariaDB treats values above 3 as 3, with a warning. */
const effectiveFlushMode = (commit: string): string => (Number(commit) > 3 ? '3' : commit);

const listed = (parts: readonly (string | false)[]): string => parts.filter(Boolean).join(' and ');

import { type DurabilitySetting, type Loss, NO_LOSS } from '../../../core/product/durability.ts';
import {
  type ConfigTexts,
  lastOf,
  type ParsedSetting,
} from '../../../core/product/parsed-setting.ts';
import { commitLosses } from './commit-loss.ts';
import { readGaleraServer } from './server-settings.ts';

/**
 * The data that may be lost with these settings. docs/systems/galera.md lists where each loss was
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

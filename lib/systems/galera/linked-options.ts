import type { ParsedSetting } from '../../core/found-setting.ts';

const DAY_SECONDS = 86_400;
const MOST_DAYS = 99;

/**
 * Converts `expire_logs_days` to `binlog_expire_logs_seconds`, the same setting in another unit. An
 * invalid value is left as written.
 */
export function asLinkedOption(option: ParsedSetting): ParsedSetting {
  const { name, value } = option;
  const isDays = name === 'expire_logs_days' && /^\d+(\.\d+)?$/.test(value);
  if (!isDays || Number(value) > MOST_DAYS) return option;
  const seconds = Math.floor(Number(value) * DAY_SECONDS);
  return { ...option, name: 'binlog_expire_logs_seconds', value: `${seconds}` };
}

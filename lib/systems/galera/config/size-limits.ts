import type { HostSpecificSetting } from '../../../core/product/file-kind.ts';
import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';

const MIB = 1_048_576;

/** The largest sizes that fit a test machine, which has 250 MiB of memory and a 2 GB disk. */
const MAX_BYTES: Readonly<Record<string, number>> = {
  innodb_buffer_pool_size: 160 * MIB,
  innodb_log_buffer_size: 64 * MIB,
  key_buffer_size: 64 * MIB,
  aria_pagecache_buffer_size: 128 * MIB,
  innodb_log_file_size: 256 * MIB,
  'gcache.size': 1_024 * MIB,
};

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  K: 1_024,
  M: MIB,
  G: 1_024 * MIB,
  T: MIB * MIB,
};

/**
 * Detects a size that is meant for production hosts, and with which a test machine would not start.
 */
export function tooLargeForRun({ name, value }: ParsedSetting): HostSpecificSetting | undefined {
  const most = MAX_BYTES[name];
  const [, digits = '', unit = ''] = /^(\d+)([KMGT]?)$/i.exec(value) ?? [];
  const bytes = Number(digits) * (UNITS[unit.toUpperCase()] ?? 1);
  return most !== undefined && bytes > most ? { key: name, value, isLimit: true } : undefined;
}

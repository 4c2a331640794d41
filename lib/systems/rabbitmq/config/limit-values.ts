import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';
import type { InvalidValueEffect, ValueKind } from '../../../core/product/value-kind.ts';
import { bytesOf } from './normalize.ts';

/** A fraction must be an Erlang float: 40 and .4 are not. */
const FRACTION = /^\+?\d+\.\d+$/;

const isAmount = (value: string): boolean => !/^\d+$/.test(value) && bytesOf(value) !== undefined;

/**
 * Valid memory and disk limits. The schema accepts any text as an absolute limit, but the broker
 * may not be able to parse it.
 */
export const limitValues: readonly ValueKind[] = [
  {
    isOf: (name) => name === 'vm_memory_high_watermark',
    takes: { test: (value) => (FRACTION.test(value) && Number(value) <= 1) || isAmount(value) },
    expected: 'a fraction of the memory like 0.4, or an amount like 2GB',
    // parse_mem_limit, vm_memory_monitor
    otherwise: (setting) => (FRACTION.test(setting.value) ? { takes: '1.0' } : notRead(setting)),
  },
  {
    isOf: (name) => name === 'disk_free_limit',
    takes: { test: (value) => /^\{mem_relative, \+?\d+\.\d+\}$/.test(value) || isAmount(value) },
    expected: 'a multiple of the memory like 1.5, or an amount like 5GB',
    otherwise: notRead,
  },
];

/**
 * The schema rejects an invalid relative limit. The broker ignores an invalid absolute limit, and
 * logs it.
 */
function notRead({ written }: ParsedSetting): InvalidValueEffect {
  return written.endsWith('.relative') ? 'refused' : 'ignored';
}

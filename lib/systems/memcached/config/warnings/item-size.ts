import type { Caveat } from '../../../../core/product/caveat.ts';
import { lastOf, type ParsedSetting } from '../../../../core/product/parsed-setting.ts';
import { leadingNumber } from '../../../../core/product/value-kind.ts';

const MIB = 1_048_576;

/** The default of -m, in MiB. */
const DEFAULT_MEMORY = 64;

/**
 * Warns if memcached would exit with "Cannot set item size limit higher than 1/2 of memory max".
 */
export function itemSizeCaveats(settings: readonly ParsedSetting[]): readonly Caveat[] {
  const size = lastOf(settings, '-I');
  const memory = lastOf(settings, '-m');
  // Another file may set the memory limit.
  if (size === undefined || (memory === undefined && size.file !== 'memcached.conf')) return [];
  const most = (memory === undefined ? DEFAULT_MEMORY : leadingNumber(memory)) / 2;
  if (leadingNumber(size) <= most * MIB) return [];
  const words = `memcached does not start with -I above half of -m: expected at most ${most}m, found ${leadingNumber(size) / MIB}m`;
  return [{ setting: size, words, stops: true }];
}

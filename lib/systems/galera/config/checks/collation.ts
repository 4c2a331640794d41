import type { Caveat } from '../../../../core/product/caveat.ts';
import { lastOf, type ParsedSetting } from '../../../../core/product/parsed-setting.ts';

/**
 * Detects "COLLATION ... is not valid for CHARACTER SET ...". A collation's name starts with the
 * name of its character set.
 */
export function collationMismatch(settings: readonly ParsedSetting[]): readonly Caveat[] {
  const set = lastOf(settings, 'character_set_server');
  const setting = lastOf(settings, 'collation_server');
  // old_mode decides what utf8 means, and a name such as uca1400_ai_ci fits several character sets.
  if (set === undefined || setting === undefined || lastOf(settings, 'old_mode')) return [];
  if (/^uca/i.test(setting.value) || setOf(set) === setOf(setting)) return [];
  const words = `galera does not start with ${setting.written} '${setting.value}': it is not a collation of ${set.value}`;
  return [{ setting, words, stops: true }];
}

const setOf = ({ value }: ParsedSetting): string =>
  value
    .toLowerCase()
    .replace(/_.*/, '')
    .replace(/^utf8$/, 'utf8mb3');

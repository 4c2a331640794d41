import type { Caveat } from '../../../core/product/caveat.ts';
import { lastOf, type ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { clusterRequirements } from './checks/cluster-requirements.ts';
import { providerLimits } from './checks/provider-limits.ts';
import { replacedOptions } from './checks/replaced-options.ts';
import { isIgnoredOption } from './options/ignored.ts';

/**
 * Warnings about settings that MariaDB ignores, or that stop it from starting in combination with
 * others.
 */
export const galeraCaveats = (settings: readonly ParsedSetting[]): readonly Caveat[] => [
  ...settings.filter(isIgnoredOption).map((setting) => ({
    setting,
    words: `galera ignores ${setting.written}: it has no effect in MariaDB 10.11`,
  })),
  ...replacedOptions(settings),
  ...clusterRequirements(settings),
  ...collationMismatch(settings),
  ...providerLimits(settings),
  ...readOnly(settings),
];

/**
 * Detects "COLLATION ... is not valid for CHARACTER SET ...". A collation's name starts with the
 * name of its character set.
 */
function collationMismatch(settings: readonly ParsedSetting[]): readonly Caveat[] {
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

/** A run cannot detect read_only, because its clients have all privileges and can still write. */
function readOnly(settings: readonly ParsedSetting[]): readonly Caveat[] {
  const setting = lastOf(settings, 'read_only');
  if (setting?.value !== '1') return [];
  const words = 'galera rejects writes from ordinary accounts on every node that has read_only';
  return [{ setting, words, stops: true, isBeyondRuns: true }];
}

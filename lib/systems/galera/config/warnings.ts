import type { Caveat } from '../../../core/product/caveat.ts';
import { lastOf, type ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { clusterRequirements } from './checks/cluster-requirements.ts';
import { collationMismatch } from './checks/collation.ts';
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

/** A run cannot detect read_only, because its clients have all privileges and can still write. */
function readOnly(settings: readonly ParsedSetting[]): readonly Caveat[] {
  const setting = lastOf(settings, 'read_only');
  if (setting?.value !== '1') return [];
  const words = 'galera rejects writes from ordinary accounts on every node that has read_only';
  return [{ setting, words, stops: true, isBeyondRuns: true }];
}

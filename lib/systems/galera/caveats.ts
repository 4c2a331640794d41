import type { Caveat } from '../../core/caveat.ts';
import { type FoundSetting, lastOf } from '../../core/found-setting.ts';
import { clusterNeeds } from './cluster-needs.ts';
import { foreignCollation } from './foreign-collation.ts';
import { isPassedOver } from './passed-over.ts';
import { providerLimits } from './provider-limits.ts';
import { replacedOptions } from './replaced-options.ts';

/**
 * Warnings about settings that MariaDB ignores, or that stop it from starting in combination with
 * others.
 */
export const galeraCaveats = (settings: readonly FoundSetting[]): readonly Caveat[] => [
  ...settings.filter(isPassedOver).map((setting) => ({
    setting,
    words: `galera ignores ${setting.written}: it has no effect in MariaDB 10.11`,
  })),
  ...replacedOptions(settings),
  ...clusterNeeds(settings),
  ...foreignCollation(settings),
  ...providerLimits(settings),
  ...readOnly(settings),
];

/** A run cannot detect read_only, because its clients have all privileges and can still write. */
function readOnly(settings: readonly FoundSetting[]): readonly Caveat[] {
  const setting = lastOf(settings, 'read_only');
  if (setting?.value !== '1') return [];
  const words = 'galera rejects writes from ordinary accounts on every node that has read_only';
  return [{ setting, words, stops: true, isBeyondRuns: true }];
}

import type { Caveat } from '../../../../core/product/caveat.ts';
import type { ParsedSetting } from '../../../../core/product/parsed-setting.ts';
import { nearest } from '../../../../core/text/suggest.ts';
import { SECTIONS } from '../known-names.ts';

/**
 * Warns about sections with a name close to one of Keystone's. Other unknown sections may belong to
 * a plugin.
 */
export const misspeltSections = (settings: readonly ParsedSetting[]): readonly Caveat[] =>
  [...Map.groupBy(settings, ({ section }) => section)].flatMap(([section, [setting]]) => {
    const meant = SECTIONS.includes(section) ? undefined : nearest(section, SECTIONS);
    if (setting === undefined || meant === undefined) return [];
    return [{ setting, words: `keystone ignores [${section}]; did you mean [${meant}]?` }];
  });

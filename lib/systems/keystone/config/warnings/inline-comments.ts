import type { Caveat } from '../../../../core/product/caveat.ts';
import type { ParsedSetting } from '../../../../core/product/parsed-setting.ts';

/**
 * Warns about inline comments. oslo.config reads them as part of the value
 * (oslo_config/iniparser.py).
 */
export const inlineCommentWarnings = (settings: readonly ParsedSetting[]): readonly Caveat[] =>
  settings
    .filter(({ value }) => /\S\s+[#;]\s/.test(value))
    .map((setting) => ({
      setting,
      words: `keystone reads the comment after ${setting.written} as part of its value: put the comment on its own line`,
    }));

import type { Caveat } from '../../../core/product/caveat.ts';
import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { nearest } from '../../../core/text/suggest.ts';
import { SECTIONS } from './known-names.ts';

/**
 * SQLAlchemy 1.4 ends a password at the first @ (engine/url.py), and reads the rest as the host.
 */
export const misreadConnection = (settings: readonly ParsedSetting[]): readonly Caveat[] =>
  settings
    .filter(({ section, name }) => section === 'database' && name === 'connection')
    .slice(-1)
    .filter(({ value }) => /^[\w+]+:\/\/[^:/]*:[^@]*@[^?]*@/.test(value))
    .map((setting) => ({
      setting,
      words:
        'keystone cannot reach its database: an @ in the credentials of connection must be written as %40',
      stops: true,
    }));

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

/**
 * Warns about sections with a name close to one of Keystone's. Other unknown sections may belong to
 * a plugin.
 */
export const misspeltSections = (settings: readonly ParsedSetting[]): readonly Caveat[] =>
  [...Map.groupBy(settings, ({ section }) => section)].flatMap(([section, [setting]]) => {
    const suggested = SECTIONS.includes(section) ? undefined : nearest(section, SECTIONS);
    if (setting === undefined || suggested === undefined) return [];
    return [{ setting, words: `keystone ignores [${section}]; did you mean [${suggested}]?` }];
  });

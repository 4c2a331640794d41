import type { Caveat } from '../../../../core/product/caveat.ts';
import type { ParsedSetting } from '../../../../core/product/parsed-setting.ts';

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

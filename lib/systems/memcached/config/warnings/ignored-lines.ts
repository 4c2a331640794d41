import type { Caveat } from '../../../../core/product/caveat.ts';
import type { ParsedSetting } from '../../../../core/product/parsed-setting.ts';

/**
 * Warns about lines that never reach memcached. Debian's systemd-memcached-wrapper ignores lines
 * that do not start with -.
 */
export const ignoredLines = (settings: readonly ParsedSetting[]): readonly Caveat[] =>
  settings
    .filter(({ name }) => !name.startsWith('-') && name !== 'logfile')
    .map((setting) => ({
      setting,
      words:
        'this line never reaches memcached: an option must start with - and be on its own line',
    }));

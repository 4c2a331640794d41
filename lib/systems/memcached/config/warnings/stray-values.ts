import type { Caveat } from '../../../../core/product/caveat.ts';
import type { ConfigTexts, ParsedSetting } from '../../../../core/product/parsed-setting.ts';

/** An option that takes no value, followed by a word that is not shell syntax. */
const STRAY = /(?:^|[\s"'=])(-[hivkMCLSFXWdrAVZ])[ \t]+(?!-)[\w.]+(?=$|[\s"'])/;

/** The lower-case options that do take a value. */
const MEANT = /^-[mcsad]$/;

/**
 * Warns about a value after an option that takes none. memcached applies the option and ignores the
 * value (getopt_long).
 */
export const strayValueWarnings = (
  settings: readonly ParsedSetting[],
  texts: ConfigTexts,
): readonly Caveat[] =>
  settings.flatMap((setting) => {
    const line = (texts.get(setting.file)?.split('\n')[setting.line - 1] ?? '').replace(/#.*/, '');
    const [, option] = STRAY.exec(line) ?? [];
    if (option === undefined || option !== setting.name) return [];
    const other = option.toLowerCase();
    const meant = other !== option && MEANT.test(other) ? `; did you mean ${other}?` : '';
    const words = `memcached ignores the word after ${option}, which takes no value${meant}`;
    return [{ setting, words }];
  });

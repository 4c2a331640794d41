import type { Caveat } from '../../../core/product/caveat.ts';
import {
  type ConfigTexts,
  lastOf,
  type ParsedSetting,
} from '../../../core/product/parsed-setting.ts';
import { leadingNumber } from '../../../core/product/value-kind.ts';
import { readMemcachedFiles } from './parse.ts';

/**
 * What each option requires of every client (`memcached -h`). A server without the option does not
 * support it.
 */
const CLIENT_REQUIREMENTS = { '-S': 'log in by SASL', '-Y': 'log in', '-Z': 'use TLS' };

/** Warns about newly added authentication or TLS, which locks out all existing clients. */
export function newAuthWarnings(
  settings: readonly ParsedSetting[],
  before: ConfigTexts = new Map(),
): readonly Caveat[] {
  if (before.size === 0) return [];
  const today = readMemcachedFiles(before).settings;
  const hasPlainListener = settings.some(
    ({ name, value }) => name === '-l' && /\bnotls:/.test(value),
  );
  return Object.entries(CLIENT_REQUIREMENTS).flatMap(([name, demand]): readonly Caveat[] => {
    const setting = lastOf(settings, name);
    if (setting === undefined || lastOf(today, name) || (name === '-Z' && hasPlainListener))
      return [];
    const words = `memcached rejects all existing clients with ${name}: each must be changed to ${demand} at the same time`;
    return [{ setting, words, stops: true }];
  });
}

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

const MIB = 1_048_576;

/** The default of -m, in MiB. */
const DEFAULT_MEMORY = 64;

/**
 * Warns if memcached would exit with "Cannot set item size limit higher than 1/2 of memory max".
 */
export function itemSizeCaveats(settings: readonly ParsedSetting[]): readonly Caveat[] {
  const size = lastOf(settings, '-I');
  const memory = lastOf(settings, '-m');
  // Another file may set the memory limit.
  if (size === undefined || (memory === undefined && size.file !== 'memcached.conf')) return [];
  const most = (memory === undefined ? DEFAULT_MEMORY : leadingNumber(memory)) / 2;
  if (leadingNumber(size) <= most * MIB) return [];
  const words = `memcached does not start with -I above half of -m: expected at most ${most}m, found ${leadingNumber(size) / MIB}m`;
  return [{ setting: size, words, stops: true }];
}

/** An option that takes no value, followed by a word that is not shell syntax. */
const STRAY = /(?:^|[\s"'=])(-[hivkMCLSFXWdrAVZ])[ \t]+(?!-)[\w.]+(?=$|[\s"'])/;

/** The lower-case options that do take a value. */
const TAKES_VALUE = /^-[mcsad]$/;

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
    const hint = other !== option && TAKES_VALUE.test(other) ? `; did you mean ${other}?` : '';
    const words = `memcached ignores the word after ${option}, which takes no value${hint}`;
    return [{ setting, words }];
  });

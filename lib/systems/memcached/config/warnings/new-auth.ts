import type { Caveat } from '../../../../core/product/caveat.ts';
import {
  type ConfigTexts,
  lastOf,
  type ParsedSetting,
} from '../../../../core/product/parsed-setting.ts';
import { readMemcachedFiles } from '../parse.ts';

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

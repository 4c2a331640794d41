import type { Caveat } from '../../core/caveat.ts';
import { type FoundSetting, lastOf, type Texts } from '../../core/found-setting.ts';
import { readMemcachedFiles } from './read-options.ts';

/** What each demands of every client, and a server without it does not speak: `memcached -h`. */
const LOCKS = { '-S': 'log in by SASL', '-Y': 'log in', '-Z': 'speak TLS' };

/** A lock that a site has is its own; one that is new keeps out all who come today. */
export function newLocks(
  settings: readonly FoundSetting[],
  before: Texts = new Map(),
): readonly Caveat[] {
  if (before.size === 0) return [];
  const today = readMemcachedFiles(before).settings;
  const hasPlainDoor = settings.some(({ name, value }) => name === '-l' && /\bnotls:/.test(value));
  return Object.entries(LOCKS).flatMap(([name, demand]): readonly Caveat[] => {
    const setting = lastOf(settings, name);
    if (setting === undefined || lastOf(today, name) || (name === '-Z' && hasPlainDoor)) return [];
    const words = `memcached serves none of today’s clients with ${name}: each must be changed to ${demand} at the same moment`;
    return [{ setting, words, stops: true }];
  });
}

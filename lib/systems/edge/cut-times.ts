import type { Caveat } from '../../core/caveat.ts';
import type { ConfigTexts } from '../../core/found-setting.ts';
import { isHaproxyTime, readHaproxy } from './read-haproxy.ts';
import { untilFirstUnit } from './units.ts';
import { writtenTime } from './written-time.ts';

/**
 * Warns about times with several units. HAProxy 2.6 uses only the first, and warns that later
 * versions will reject them.
 */
export const multiUnitTimes = (texts: ConfigTexts): readonly Caveat[] =>
  readHaproxy(texts).settings.flatMap((setting): readonly Caveat[] => {
    const { name } = setting;
    const written = isHaproxyTime(name) ? writtenTime(setting, texts) : '';
    const taken = untilFirstUnit(written);
    if (taken === written) return [];
    const words = `haproxy interprets ${name} ${written} as ${taken}, and later versions do not start with it: expected one number with one unit`;
    return [{ setting, words }];
  });

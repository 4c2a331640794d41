import type { Caveat } from '../../../../core/product/caveat.ts';
import type { ConfigTexts } from '../../../../core/product/parsed-setting.ts';
import { untilFirstUnit } from '../../units.ts';
import { isHaproxyTime, readHaproxy } from '../parse.ts';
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

import { osloParser } from '../../../configuration/text/oslo.ts';
import type { ConfigTexts, ParsedConfig } from '../../../core/product/parsed-setting.ts';
import { correctSection } from './known-names.ts';
import { normalizeValue } from './normalize.ts';

/** Parses keystone.conf and then keystone.conf.d, with Keystone's names and value types. */
export function readOsloFiles(texts: ConfigTexts): ParsedConfig {
  const parsed = osloParser(['keystone.conf', 'keystone.conf.d/*.conf'])(texts);
  const settings = parsed.settings.map((one) => {
    const misplaced = misplacedName(one.section, one.name);
    const named = misplaced === undefined ? one : { ...one, written: misplaced, name: misplaced };
    return { ...named, value: normalizeValue(named.name, named.value) };
  });
  return { ...parsed, settings };
}

/**
 * A distinct name for a malformed or misplaced option, so that it is not mistaken for the real one.
 */
function misplacedName(section: string, name: string): string | undefined {
  // The text after the first word may be a secret, as in `connection mysql+pymysql://...` with the
  // = missing.
  const [word = '', ...more] = name.split(/\s+/);
  if (more.length > 0) return `${word} without =`;
  const place = correctSection(section, name);
  return place === undefined ? undefined : `${name} outside of ${place}`;
}

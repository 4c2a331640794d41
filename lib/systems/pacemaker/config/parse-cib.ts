import type {
  ConfigTexts,
  ParsedConfig,
  ParsedSetting,
} from '../../../core/product/parsed-setting.ts';
import { readCibXml } from './parse-cib-xml.ts';
import { readCrm } from './parse-crm.ts';
import { normalizeValue } from './values.ts';

export const CIB_FILE = /^(cib\.xml|[^/]+\.crm)$/;

/** Properties that Pacemaker writes itself. */
const NO_SETTING = /^(dc-version|cluster-infrastructure|have-watchdog|last-lrm-refresh)$/;

/**
 * Parses the CIB as a node assembles it: cib.xml, or else cib.crm, and then every other *.crm as
 * with `crm configure load update`. Sections use crm's names: `property`, `primitive web`,
 * `primitive web params`, `primitive web op monitor`.
 */
export function readCib(texts: ConfigTexts): ParsedConfig {
  const whole = texts.has('cib.xml') ? 'cib.xml' : 'cib.crm';
  const further = [...texts.keys()].filter(
    (name) => CIB_FILE.test(name) && !/^cib\.\w+$/.test(name),
  );
  const readings = [whole, ...further.toSorted()].map((file) =>
    (file.endsWith('.xml') ? readCibXml : readCrm)(file, texts.get(file) ?? ''),
  );
  const lastFile = new Map(
    readings.flatMap(({ settings }) => settings.map((one) => [objectOf(one), one.file])),
  );
  return {
    settings: readings
      .flatMap(({ settings }) => settings)
      .filter((one) => !NO_SETTING.test(one.name))
      .map((one) => ({ ...one, value: normalizeValue(one.name, one.value) }))
      // Properties and defaults add up; any other object is replaced as a whole.
      .filter((one) => !one.section.includes(' ') || lastFile.get(objectOf(one)) === one.file),
    notUnderstood: [
      ...secondWhole(texts),
      ...readings.flatMap(({ notUnderstood }) => notUnderstood),
    ],
  };
}

/**
 * A cib.xml replaces our own cib.crm. An operator's cib.crm would be silently ignored too, so that
 * is reported.
 */
function secondWhole(texts: ConfigTexts): ParsedConfig['notUnderstood'] {
  const isTheirs = texts.get('cib.crm')?.includes('stonith:fence_blackstart') === false;
  const why =
    'there is also a cib.xml: provide the CIB in one format, the same in both configurations';
  return isTheirs && texts.has('cib.xml') ? [{ file: 'cib.crm', line: 1, why }] : [];
}

/**
 * The required name of a file that holds a complete CIB. Undefined for any other file, such as an
 * overlay.
 */
export function nameOfWhole(text: string): string | undefined {
  if (text.includes('<crm_config')) return 'cib.xml';
  return /^node /m.test(text) && /^primitive /m.test(text) ? 'cib.crm' : undefined;
}

/** The object that a setting belongs to, such as `primitive web`. */
export const objectOf = ({ section }: Pick<ParsedSetting, 'section'>): string =>
  section.split(' ', 2).join(' ');

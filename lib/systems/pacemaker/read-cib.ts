import type { FoundSetting, Reading, Texts } from '../../core/found-setting.ts';
import { readCibXml } from './read-cib-xml.ts';
import { readCrm } from './read-crm.ts';
import { oneSpelling } from './values.ts';

export const CIB_FILE = /^(cib\.xml|[^/]+\.crm)$/;

/** What Pacemaker writes there itself. */
const NO_SETTING = /^(dc-version|cluster-infrastructure|have-watchdog|last-lrm-refresh)$/;

/**
 * The CIB as a node puts it together: cib.xml, or else cib.crm, and every other *.crm on top, as by `crm configure load
 * update`. Sections are as crm has them: `property`, `primitive web`, `primitive web params`, `primitive web op monitor`.
 */
export function readCib(texts: Texts): Reading {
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
      .map((one) => ({ ...one, value: oneSpelling(one.name, one.value) }))
      // Properties and defaults add up; any other object is replaced as a whole.
      .filter((one) => !one.section.includes(' ') || lastFile.get(objectOf(one)) === one.file),
    notUnderstood: [
      ...secondWhole(texts),
      ...readings.flatMap(({ notUnderstood }) => notUnderstood),
    ],
  };
}

/** Our own cib.crm gives way to a cib.xml. An operator's would be passed over in silence, with whatever it changes. */
function secondWhole(texts: Texts): Reading['notUnderstood'] {
  const isTheirs = texts.get('cib.crm')?.includes('stonith:fence_blackstart') === false;
  const why =
    'there is a cib.xml as well: give the CIB in one form, the same in both configurations';
  return isTheirs && texts.has('cib.xml') ? [{ file: 'cib.crm', line: 1, why }] : [];
}

/** What a file must be called that holds a whole CIB; undefined of any other, such as a change on top of one. */
export function nameOfWhole(text: string): string | undefined {
  if (text.includes('<crm_config')) return 'cib.xml';
  return /^node /m.test(text) && /^primitive /m.test(text) ? 'cib.crm' : undefined;
}

/** `primitive web`. */
export const objectOf = ({ section }: Pick<FoundSetting, 'section'>): string =>
  section.split(' ', 2).join(' ');

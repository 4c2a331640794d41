import type { Element } from '@xmldom/xmldom';
import { xmldom } from '../../../../core/text/xml.ts';
import type {
  ConfigTexts,
  ParsedConfig,
  ParsedSetting,
} from '../../../../model/product/parsed-setting.ts';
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

type CibSetting = Omit<ParsedSetting, 'file' | 'written'>;

/** Parses the output of `cibadmin --query` into crm's terms. The status section is ignored. */
function readCibXml(file: string, text: string): ParsedConfig {
  const refuse = (line: number, why: string): ParsedConfig => ({
    settings: [],
    notUnderstood: [{ file, line, why }],
  });
  const { DOMParser, ParseError } = xmldom();
  try {
    const document = new DOMParser({ onError: stop }).parseFromString(text, 'text/xml');
    const [configuration] = document.getElementsByTagName('configuration');
    if (configuration === undefined)
      return refuse(1, 'expected the output of `cibadmin --query`, with its <configuration>');
    const settings = settingsIn(configuration, '').map((one) => ({
      ...one,
      file,
      written: one.name,
    }));
    return { settings, notUnderstood: [] };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    return refuse(Math.max(1, error.locator?.lineNumber ?? 1), 'it is not well-formed XML');
  }
}

function stop(): never {
  throw new Error('not well-formed');
}

const SETS: Readonly<Record<string, string>> = {
  crm_config: 'property',
  rsc_defaults: 'rsc_defaults',
  op_defaults: 'op_defaults',
};
const PARTS: Readonly<Record<string, string>> = {
  instance_attributes: 'params',
  meta_attributes: 'meta',
  utilization: 'utilization',
};
const COLLECTIONS = ['group', 'clone', 'master'];
const WRAPPERS = [
  'configuration',
  'nodes',
  'resources',
  'constraints',
  'operations',
  'cluster_property_set',
];

function settingsIn(element: Element, around: string): readonly CibSetting[] {
  const { tagName: tag, lineNumber: line = 1 } = element;
  const of = (name: string): string => element.getAttribute(name) ?? '';
  const below = (section: string) =>
    childrenOf(element).flatMap((child) => settingsIn(child, section));
  const object = (section: string, name: string, value: string) => [
    { section, line, name, value },
    ...below(section),
  ];
  if (tag === 'nvpair') return [{ section: around, line, name: of('name'), value: of('value') }];
  if (tag in SETS || WRAPPERS.includes(tag)) return below(SETS[tag] ?? around);
  if (tag in PARTS)
    return below(
      around.includes(' ')
        ? `${around} ${around.startsWith('node ') && tag !== 'utilization' ? 'attributes' : PARTS[tag]}`
        : around,
    );
  if (tag === 'node') return object(`node ${of('uname')}`, 'uname', of('uname'));
  if (tag === 'primitive')
    return object(
      `primitive ${of('id')}`,
      'agent',
      ['class', 'provider', 'type'].map(of).filter(Boolean).join(':'),
    );
  if (COLLECTIONS.includes(tag)) {
    const members = childrenOf(element).filter(({ tagName }) => !(tagName in PARTS));
    return object(
      `${tag} ${of('id')}`,
      'has',
      members.map((one) => one.getAttribute('id')).join(' '),
    );
  }
  if (tag === 'op') {
    const section = `${around} op ${of('name')} ${of('role')}`.trim();
    const own = attributesOf(element).filter(({ name }) => name !== 'name');
    return [...own.map(({ name, value }) => ({ section, line, name, value })), ...below(section)];
  }
  const section = `${around} ${tag.replace(/^rsc_/, '')} ${of('id')}`.trim();
  return [{ section, line, name: 'says', value: formatted(element) }];
}

const childrenOf = ({ childNodes }: Element): readonly Element[] =>
  [...childNodes].filter((node): node is Element => node.nodeType === node.ELEMENT_NODE);

/** An id matters only in a reference, where it names a resource. */
const attributesOf = ({ attributes, tagName }: Element) =>
  [...attributes].filter(({ name }) => name !== 'id' || tagName.endsWith('_ref'));

const formatted = (element: Element): string =>
  [
    ...attributesOf(element)
      .map(({ name, value }) => `${name}=${value}`)
      .toSorted(),
    ...childrenOf(element).map((child) => `${child.tagName} (${formatted(child)})`),
  ].join(' ');

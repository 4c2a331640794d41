import { DOMParser, type Element, ParseError } from '@xmldom/xmldom';
import type { ParsedConfig, ParsedSetting } from '../../../core/product/parsed-setting.ts';

type CibSetting = Omit<ParsedSetting, 'file' | 'written'>;

/** Parses the output of `cibadmin --query` into crm's terms. The status section is ignored. */
export function readCibXml(file: string, text: string): ParsedConfig {
  const refuse = (line: number, why: string): ParsedConfig => ({
    settings: [],
    notUnderstood: [{ file, line, why }],
  });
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

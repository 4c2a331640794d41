import type { ConfigTexts, ParsedSetting } from '../../../core/product/parsed-setting.ts';

/** Removes the constraint that this setting belongs to. The rest of the CIB text is unchanged. */
export const withoutConstraint = (texts: ConfigTexts, constraint: ParsedSetting): ConfigTexts =>
  withObject(texts, constraint, {
    tag: 'rsc_location',
    xml: () => '',
    crm: (text) => text.replaceAll(/^/gm, '# '),
  });

/** Adds a monitor to the primitive that this setting belongs to. */
export function withMonitor(texts: ConfigTexts, primitive: ParsedSetting): ConfigTexts {
  const op = `<op id="${idOf(primitive)}-monitor-10s" name="monitor" interval="10s"/>`;
  return withObject(texts, primitive, {
    tag: 'primitive',
    crm: (text) => `${text} op monitor interval=10s`,
    xml: (text) =>
      text.includes('</operations>')
        ? text.replace('</operations>', `${op}$&`)
        : text
            .replace(/<operations\s*\/>/, '')
            .replace(/\/>$/, '></primitive>')
            .replace('</primitive>', `<operations>${op}</operations>$&`),
  });
}

interface Edit {
  readonly tag: string;
  /** Rewrites the XML element, or the crm statement. */
  readonly xml: (text: string) => string;
  readonly crm: (text: string) => string;
}

function withObject(
  texts: ConfigTexts,
  setting: ParsedSetting,
  { tag, xml, crm }: Edit,
): ConfigTexts {
  const { file, line } = setting;
  const text = texts.get(file) ?? '';
  if (file.endsWith('.xml')) {
    const element = new RegExp(`<${tag}\\s[^>]*?(?:/>|>.*?</${tag}>)`, 'gs');
    const isMeant = (one: string) => /\sid=["']([^"']*)/.exec(one)?.[1] === idOf(setting);
    return new Map(texts).set(
      file,
      text.replace(element, (one) => (isMeant(one) ? xml(one) : one)),
    );
  }
  const lines = text.split('\n');
  const rest = lines.splice(line - 1).join('\n');
  return new Map(texts).set(
    file,
    [...lines, rest.replace(/^(?:.*\\[ \t\r]*\n)*.*/, crm)].join('\n'),
  );
}

const idOf = ({ section }: ParsedSetting): string => section.split(' ')[1] ?? '';

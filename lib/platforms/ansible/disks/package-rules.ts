import { distinct } from '../../../core/lists.ts';

/** The properties of a disk or a partition, as `ENV{...}` names them. */
export type Device = Readonly<Record<string, string>>;

const PAIR = /(\w+)(?:\{([^}]*)\})?\s*([=!+:-]?=)\s*"([^"]*)"/g;
/** A machine has these links. */
const USUAL_LINK = /\bSYMLINK\s*\+?=\s*"disk\/by-[^"]*"/g;

/**
 * The lines of a file of udev rules that apply to one of these devices at a boot. A package has rules for all kinds of
 * devices, so their presence means nothing. What only hardware or a program could answer counts as empty.
 */
export const rulesFor = (devices: readonly Device[], lines: readonly string[]): readonly string[] =>
  distinct(devices.flatMap((device) => applied(device, lines))).map((line) =>
    line.replaceAll(USUAL_LINK, ''),
  );

function applied(device: Device, lines: readonly string[]): readonly string[] {
  const properties: Record<string, string> = { ACTION: 'add', SUBSYSTEM: 'block', ...device };
  const found: string[] = [];
  let label: string | undefined;
  for (const line of lines) {
    const pairs = [...line.matchAll(PAIR)].map(([, key = '', name = '', operator, value = '']) => ({
      key: key === 'ENV' ? name : key.replace(/^KERNELS?$/, 'DEVNAME'),
      isProperty: key === 'ENV',
      operator,
      value,
    }));
    if (pairs.some(({ key, value }) => key === 'LABEL' && value === label)) label = undefined;
    const applies = pairs.every(({ key, operator, value }) =>
      operator === '==' || operator === '!='
        ? matches(value, properties[key] ?? '') === (operator === '==')
        : key !== 'PROGRAM',
    );
    if (label !== undefined || !applies) continue;
    found.push(line);
    label = pairs.find(({ key }) => key === 'GOTO')?.value;
    for (const { key, isProperty, operator, value } of pairs)
      if (isProperty && operator === '=') properties[key] = /[$%]/.test(value) ? '' : value;
  }
  return found;
}

/** A pattern has `*`, `?`, `[...]` and `|`. */
function matches(pattern: string, text: string): boolean {
  const source = pattern.replaceAll(/\[[!^]?[\w-]+\]|[^\w|]/g, (part) =>
    part.length > 1 ? part.replace('!', '^') : ({ '*': '.*', '?': '.' }[part] ?? `\\${part}`),
  );
  return new RegExp(`^(${source})$`).test(text);
}

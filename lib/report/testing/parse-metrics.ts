/** A parsed family. Its samples are keyed by their labels as written. */
export interface ReadFamily {
  readonly unit: string | undefined;
  readonly help: string;
  readonly samples: ReadonlyMap<string, number>;
}

const NAME = '[a-zA-Z_:][a-zA-Z0-9_:]*';
const LABEL = '[a-zA-Z_][a-zA-Z0-9_]*="(?:[^"\\\\\\n]|\\\\["\\\\n])*"';
const metadata = new RegExp(`^# (HELP|TYPE|UNIT) (${NAME}) (.+)$`);
const sample = new RegExp(
  `^(${NAME})\\{((?:${LABEL})(?:,${LABEL})*)\\} (-?[0-9.]+(?:e-?[0-9]+)?)$`,
);

/**
 * Parses text that must be valid both as OpenMetrics and as Prometheus text, and throws at the
 * first line that either would refuse. It supports only gauges whose samples have labels.
 */
export function parseMetrics(text: string): ReadonlyMap<string, ReadFamily> {
  if (!text.endsWith('\n# EOF\n')) throw new Error('expected # EOF as the last line');
  const families = new Map<string, ReadFamily & { readonly samples: Map<string, number> }>();
  let current = '';
  for (const line of text.slice(0, -'# EOF\n'.length).split('\n').slice(0, -1)) {
    const [, keyword, of = '', text = ''] = metadata.exec(line) ?? [];
    if (keyword === 'HELP') {
      if (families.has(of)) throw new Error(`expected one block of ${of}, found another`);
      if (/["\\]/.test(text)) throw new Error(`expected help without escapes: ${line}`);
      families.set(of, { unit: undefined, help: text, samples: new Map() });
      current = of;
      continue;
    }
    const [, name = of, labels = '', value = ''] = sample.exec(line) ?? [];
    const family = families.get(name);
    if (family === undefined || name !== current) throw new Error(`unexpected line: ${line}`);
    if (keyword === 'TYPE') {
      if (text !== 'gauge') throw new Error(`expected a type that both formats know: ${line}`);
    } else if (keyword === 'UNIT') {
      if (!name.endsWith(`_${text}`)) throw new Error(`expected a name that ends in it: ${line}`);
      families.set(name, { ...family, unit: text });
    } else {
      if (family.samples.has(labels)) throw new Error(`expected each sample once: ${line}`);
      family.samples.set(labels, Number(value));
    }
  }
  return families;
}

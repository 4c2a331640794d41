import { dirname } from 'node:path';
import { knownLines } from '../../../configuration/text/known-lines.ts';
import { numbersWithin, type ValueKind } from '../../../core/product/value-kind.ts';

const INTEGER = String.raw`[+-]?\d+`;
const BYTES = String.raw`[+-]?(?:\d+\.?\d*|\.\d+)(?:[KMG]B|[kmg]b)?`;
const DURATION = String.raw`(?:\d+(?:\.\d+)?(?:ms|[fwdhms]))+`;

/** The schema types, as cuttlefish_datatypes:from_string parses them in both images. */
const TYPES: Readonly<Record<string, readonly [takes: string, expected: string]>> = {
  integer: [INTEGER, 'a whole number without a unit'],
  'integer-or-infinity': [`${INTEGER}|infinity`, 'a whole number without a unit, or infinity'],
  'integer-or-off': [`${INTEGER}|off`, 'a whole number without a unit, or off'],
  fraction: [String.raw`\+?0+\.0*[1-9]\d*`, 'a number between 0 and 1, like 0.5'],
  listener: [String.raw`\d+|[\da-f.:]+:\d+`, 'a port, or an IP address with a port'],
  bytes: [BYTES, 'bytes, or a size like 10MB'],
  'bytes-or-off': [`${BYTES}|off`, 'bytes, a size like 10MB, or off'],
  duration: [DURATION, 'a time like 5s'],
  'duration-or-off': [`${DURATION}|off`, 'a time like 5s, or off'],
};

/**
 * Valid values by the type that priv/schema of 3.10.8 and 4.0.5 gives each setting, including the
 * validators' numeric ranges. Free-text settings are not checked.
 */
export const schemaTypes = (otherwise: ValueKind['otherwise']): readonly ValueKind[] => {
  const lines = knownLines(dirname(import.meta.dirname), 'conf-types.txt').map((line) =>
    line.split(' '),
  );
  return [...Map.groupBy(lines, ([type = '']) => type)].map(([type, ofType]) => {
    const { takes, expected } = valuesOf(type);
    const keys = new RegExp(`^(?:${ofType.map(([, key = '']) => patternOf(key)).join('|')})$`);
    return {
      isOf: (name) => keys.test(name),
      takes,
      expected,
      otherwise,
    };
  });
};

/** A type is one of TYPES, a range (`1..`, `bytes:1..1000000`), or keywords separated by |. */
function valuesOf(type: string): Pick<ValueKind, 'takes' | 'expected'> {
  const [, bytes, limits] = /^(bytes:)?(\d+\.\.\d*)$/.exec(type) ?? [];
  if (limits !== undefined) {
    const { takes, expected } = numbersWithin(limits, new RegExp(`^${INTEGER}$`));
    const what = bytes === undefined ? 'a whole number' : 'bytes';
    return { takes, expected: `${what} ${expected}, without a unit` };
  }
  const [takes, expected] = TYPES[type] ?? [type, type.replaceAll('|', ', ')];
  return { takes: new RegExp(`^(?:${takes})$`, 's'), expected };
}

/** A segment that starts with $ matches any word. */
const patternOf = (key: string): string =>
  key
    .split('.')
    .map((step) => (step.startsWith('$') ? String.raw`(?:\\.|[^.])+` : step))
    .join(String.raw`\.`);

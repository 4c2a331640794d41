/** A ~SEQ line: it is repeated for each number of a sequence, which it refers to by name. */
export interface Sequence {
  readonly name: string;
  readonly values: readonly string[];
  readonly text: string;
}

/** `~SEQ(name, start, step, end) text`; `~SEQx` counts in hexadecimal digits. */
const SEQUENCE = /^\s*~SEQ(x?)\s*\(\s*([^\s,)]+)\s*,([^)]*)\)\s*(.*)$/s;

/** The number of values in one byte of an address. */
const MAX_VALUES = 256;

/**
 * Parses a ~SEQ line like add_seq in lib/parser.c. An invalid one, which keepalived ignores, has no
 * values.
 */
export function sequenceIn(line: string): Sequence | undefined {
  const [, hex, name = '', numbers = '', text = ''] = SEQUENCE.exec(line) ?? [];
  if (hex === undefined) return undefined;
  const [start, step, end] = rangeOf(numbers.split(',').map((one) => Number(one.trim() || 'none')));
  const count = Math.floor((end - start) / step) + 1;
  const isValid = count > 0 && count <= MAX_VALUES && !(hex === 'x' && Math.min(start, end) < 0);
  const values = Array.from({ length: isValid ? count : 0 }, (_, index) =>
    (start + index * step).toString(hex === 'x' ? 16 : 10),
  );
  return { name, text, values };
}

type Range = readonly [start: number, step: number, end: number];

/**
 * One number is the end of a sequence that starts at 1 or -1. Two numbers are its start and end.
 */
function rangeOf([one = Number.NaN, two, three]: readonly number[]): Range {
  if (two === undefined) return [one < 0 ? -1 : 1, one < 1 ? -1 : 1, one];
  return three === undefined ? [one, one <= two ? 1 : -1, two] : [one, two, three];
}

import { formatMs } from '../../../core/text/duration.ts';
import type { RegisterOperation, RegisterValue } from './operation.ts';

interface Facts {
  readonly key: number;
  readonly concurrent: readonly number[];
  readonly values: readonly RegisterValue[];
  readonly prefix: number;
}

/** The maximum number of items that one sentence lists. The rest are only counted. */
const SHOWN = 5;

/**
 * Explains why an operation cannot be linearized. `writers` are the operations that write the value
 * it saw.
 */
export function explain(
  stuck: RegisterOperation,
  { key, concurrent, values, prefix }: Facts,
  writers: readonly RegisterOperation[],
): string {
  const others = prefix === 1 ? '' : ` with the ${prefix - 1} that returned before it`;
  return [
    `Key ${key}: ${described(stuck)} cannot be linearized${others}.`,
    `When it returned, the register could hold ${list(values.map(named), 'or')}.`,
    origin(stuck, writers),
    concurrent.length === 0
      ? 'No other operation was concurrent with it.'
      : `Concurrent operations: ${list(concurrent.map(String), 'and')}.`,
  ]
    .filter((sentence) => sentence !== '')
    .join(' ');
}

/**
 * Explains the source of the value that the operation saw: another write, a failed write, or no
 * write.
 */
function origin(stuck: RegisterOperation, writers: readonly RegisterOperation[]): string {
  const seen = seenBy(stuck);
  if (seen === undefined || seen === null) return '';
  const happened = writers.filter(({ outcome }) => outcome !== 'fail');
  if (happened.length > 0) return `${seen} was written by ${list(happened.map(described), 'or')}.`;
  if (writers.length === 0) return `No operation wrote ${seen}.`;
  return `${seen} was written only by failed operations: ${list(writers.map(described), 'or')}.`;
}

function seenBy({ f, value, output }: RegisterOperation): RegisterValue | undefined {
  if (f === 'read') return output;
  return f === 'cas' && output !== 'mismatch' ? value[0] : undefined;
}

function described(operation: RegisterOperation): string {
  const { id, clientIndex, invokedAt, settledAt, outcome } = operation;
  const from = formatMs(invokedAt);
  const when = outcome === 'ok' ? `${from} to ${formatMs(settledAt)}` : `from ${from}, ${outcome}`;
  return `operation ${id} (client ${clientIndex}, ${action(operation)}, ${when})`;
}

function action({ f, value, output }: RegisterOperation): string {
  if (f === 'read') return `read ${named(output ?? null)}`;
  if (f === 'write') return `write ${value}`;
  const [expected, next] = value;
  return `cas ${named(expected)} to ${next}${output === 'mismatch' ? ': mismatch' : ''}`;
}

const named = (value: RegisterValue): string => (value === null ? 'nothing' : String(value));

function list(items: readonly string[], word: 'and' | 'or'): string {
  const shown = items.length > SHOWN ? items.slice(0, SHOWN) : items.slice(0, -1);
  const last = items.length > SHOWN ? `${items.length - SHOWN} more` : items.at(-1);
  return shown.length === 0 ? `${last}` : `${shown.join(', ')} ${word} ${last}`;
}

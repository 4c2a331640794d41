import type { Sequence } from '../../../core/sequence.ts';
import type { Probe } from '../../../judge/measures/history/probes.ts';

/**
 * One operation as it is stored in the page. Strings are indexes into a shared list, and -1 means
 * none.
 */
export type OperationRow = readonly [
  due: number,
  id: number,
  client: number,
  f: number,
  outcome: number,
  /** Time from the due time to the response in ms; -1 if there was none. */
  tookMs: number,
  machine: number,
  error: number,
  value: string,
];

/** The operations that the tooltip can show, with their shared strings. */
export interface Operations {
  readonly rows: readonly OperationRow[];
  readonly words: readonly string[];
  /**
   * The number of operations in the run. It exceeds the number of rows if only the extremes are
   * kept.
   */
  readonly total: number;
}

/** A row stores its outcome as an index into this list. */
export const outcomes = ['ok', 'fail', 'info', 'open'] as const;

const VALUE_LENGTH = 60;
const ERROR_LENGTH = 160;
/**
 * Limits the shared strings, because errors that each contain another number would fill the page.
 */
const WORDS = 400;

/**
 * At most `budget` operations, in order of due time. If there are more, each stretch of time keeps
 * its slowest success and its first operation that was not served in time.
 */
export function operationsOf(probes: Sequence<Probe>, budget: number): Operations {
  const kept = probes.length <= budget ? probes : extremesOf(probes, Math.floor(budget / 2));
  const numbers = new Map<string, number>();
  const wordNumber: NumberOf = (word, most = Number.POSITIVE_INFINITY) => {
    if (word === undefined) return -1;
    const known = numbers.get(word);
    if (known !== undefined) return known;
    if (numbers.size >= most) return -1;
    numbers.set(word, numbers.size);
    return numbers.size - 1;
  };
  const rows = Array.from(kept, (probe) => rowOf(probe, wordNumber));
  return { rows, words: [...numbers.keys()], total: probes.length };
}

/** The index of a string. It is -1 for none, and for a new string if there are `most` already. */
type NumberOf = (word: string | undefined, most?: number) => number;

function rowOf(probe: Probe, wordNumber: NumberOf): OperationRow {
  const { due, id, clientIndex, f, outcome, settledAt, machine, error, value } = probe;
  return [
    tenths(due),
    id,
    clientIndex,
    wordNumber(f),
    outcomes.indexOf(outcome),
    Number.isFinite(settledAt) ? tenths(settledAt - due) : -1,
    wordNumber(machine),
    wordNumber(error && cut(`${error.code} ${error.message}`, ERROR_LENGTH), WORDS),
    cut(value === null ? '' : JSON.stringify(value), VALUE_LENGTH),
  ];
}

function extremesOf(probes: Sequence<Probe>, stretches: number): Sequence<Probe> {
  const first = probes.at(0)?.due ?? 0;
  const length = ((probes.at(-1)?.due ?? 0) - first) / stretches || 1;
  const slowest = new Map<number, Probe>();
  const bad = new Map<number, Probe>();
  for (const probe of probes) {
    const stretch = Math.min(stretches - 1, Math.floor((probe.due - first) / length));
    if (!probe.good && !bad.has(stretch)) bad.set(stretch, probe);
    const before = slowest.get(stretch);
    if (probe.outcome === 'ok' && (before === undefined || tookMs(probe) > tookMs(before))) {
      slowest.set(stretch, probe);
    }
  }
  return [...new Set([...slowest.values(), ...bad.values()])].sort(
    (one, other) => one.due - other.due || one.id - other.id,
  );
}

const tookMs = ({ settledAt, due }: Probe): number => settledAt - due;
const tenths = (ms: number): number => Math.round(ms * 10) / 10;
const cut = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length)}…` : text;

import { z } from 'zod';
import { UsageError } from '../core/errors/errors.ts';
import { isRecord, tryParseJson } from '../core/text/json.ts';
import { EventLog, withLiveChanges } from './event-log.ts';
import type { History } from './events.ts';
import { observation } from './format/cluster-events.ts';
import { HISTORY_VERSION, headerSchema } from './format/header.ts';
import { eventSchema, fromStoredEvent, type StoredEvent, type StoredEventOf } from './history.ts';
import { runNames } from './stored-names.ts';
import { upgradeEvent } from './upgrade.ts';

const hint = 'Use the history.jsonl that `blackstart run` writes to the report folder of a run.';

/**
 * Parses a history in chunks, and keeps only its events.
 *
 * Parsing stops at a damaged line. The valid part before it is kept, with a description of the
 * damage. Throws a UsageError if there is no valid header.
 */
export class HistoryParser {
  readonly #source: string;
  readonly #events = new EventLog();
  /** Polls are the most frequent events after operations, whose schema zod cannot compile. */
  readonly #pollSchema = z.compile(observation);
  #header: History['header'] | undefined;
  #damage: string | undefined;
  #lines = 0;

  constructor(source: string) {
    this.#source = source;
  }

  /** Parses a chunk of complete lines that are separated by newlines. */
  push(text: string): void {
    const rest = this.#header === undefined ? this.#takeHeader(text) : text;
    if (rest === undefined || this.#damage !== undefined) return;
    const values = parseTogether(rest) ?? rest.split('\n').map(parseLine);
    for (const [index, value] of values.entries()) {
      this.#lines += 1;
      if (value === EMPTY) continue;
      const event = isPlainOperation(value) ? value : this.#schemaOf(value).safeParse(value).data;
      const complaint =
        event === undefined
          ? 'is not a whole event'
          : this.#events.push(upgradeEvent(fromStoredEvent(event)));
      if (complaint === undefined) continue;
      const line = rest.split('\n')[index] ?? '';
      this.#damage = `line ${this.#lines} ${event === undefined ? complaint : `does not fit, ${complaint}`}: ${excerpt(line)}`;
      return;
    }
  }

  #schemaOf(value: unknown): z.ZodType<StoredEvent> {
    return isRecord(value) && value['type'] === 'observation' ? this.#pollSchema : eventSchema;
  }

  finish(): History {
    const [planned, events, damage] = [this.#header, this.#events, this.#damage];
    if (planned === undefined) {
      throw new UsageError(`${this.#source}: expected a history, found an empty file`, { hint });
    }
    const header = withLiveChanges(planned, events);
    return damage === undefined ? { header, events } : { header, events, damage };
  }

  /** Parses the header. Returns the lines after it, or undefined if there are none. */
  #takeHeader(text: string): string | undefined {
    const lines = text.split('\n');
    const first = lines.findIndex((line) => line !== '');
    this.#lines += first === -1 ? lines.length : first + 1;
    if (first === -1) return undefined;
    this.#header = parseHeader(lines[first] ?? '', this.#source);
    const rest = lines.slice(first + 1);
    return rest.length === 0 ? undefined : rest.join('\n');
  }
}

/**
 * A fast check for an invocation, or a success. Nearly all lines are one of these, and validating
 * them with the schema would double the parse time. Their `value` came from JSON, so it is valid.
 */
export function isPlainOperation(value: unknown): value is StoredEventOf<'invoke' | 'ok'> {
  if (!isRecord(value)) return false;
  const { type, t, workload, id } = value;
  if (!Number.isFinite(t) || typeof workload !== 'string' || !Number.isSafeInteger(id))
    return false;
  const fields = Object.keys(value).length;
  if (type === 'ok')
    return fields === ('value' in value ? 6 : 5) && typeof value['machine'] === 'string';
  return (
    type === 'invoke' &&
    fields === 8 &&
    Number.isSafeInteger(value['lane']) &&
    Number.isFinite(value['due']) &&
    typeof value['f'] === 'string' &&
    'value' in value
  );
}

/** Marks an empty line, such as the one at the end of a file. */
const EMPTY = Symbol('empty');

const parseLine = (line: string): unknown => (line === '' ? EMPTY : tryParseJson(line));

/**
 * Parses all lines with one JSON.parse call, which is 1.5 times as fast as line by line. Returns
 * undefined if any line is damaged or empty.
 */
function parseTogether(text: string): readonly unknown[] | undefined {
  const values = tryParseJson(`[${text.replaceAll('\n', ',')}]`);
  return Array.isArray(values) && values.length === linesIn(text) ? values : undefined;
}

function linesIn(text: string): number {
  let count = 1;
  for (let end = text.indexOf('\n'); end !== -1; end = text.indexOf('\n', end + 1)) count += 1;
  return count;
}

function parseHeader(line: string, source: string): History['header'] {
  const value = tryParseJson(line);
  const version = versionOf(value);
  if (version !== undefined && version !== HISTORY_VERSION) {
    throw new UsageError(
      `${source}: expected history version ${HISTORY_VERSION}, found version ${version}`,
      { hint: 'Judge it with the version of Blackstart that wrote it.' },
    );
  }
  const header = headerSchema.safeParse(value);
  if (header.success) return runNames.fromStored(header.data);
  throw new UsageError(
    `${source}: expected a history's header in its first line, found: ${excerpt(line)}`,
    { hint, cause: header.error },
  );
}

function versionOf(value: unknown): unknown {
  const isHistory =
    typeof value === 'object' && value !== null && 'format' in value && 'version' in value;
  return isHistory && value.format === 'blackstart-history' ? value.version : undefined;
}

const excerpt = (line: string): string =>
  line.length > 80 ? `${JSON.stringify(line.slice(0, 80))} ...` : JSON.stringify(line);

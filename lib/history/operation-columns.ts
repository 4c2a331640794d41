import { countBefore, indexedBy, type Sequence, viewOf } from '../core/sequence.ts';
import { CHUNK_ROWS, Chunks, ValueTable } from './columns.ts';
import type { OperationRecord } from './events.ts';
import type { Completion } from './format/load-events.ts';
import type { Json, OperationError } from './format/values.ts';
import type { EventOf } from './history.ts';

const outcomes = ['open', 'ok', 'fail', 'info'] as const;

const newChunk = () => ({
  ids: new Float64Array(CHUNK_ROWS),
  clientIndexes: new Uint32Array(CHUNK_ROWS),
  due: new Float64Array(CHUNK_ROWS),
  invokedAt: new Float64Array(CHUNK_ROWS),
  settledAt: new Float64Array(CHUNK_ROWS),
  invoked: new Uint32Array(CHUNK_ROWS),
  settled: new Uint32Array(CHUNK_ROWS),
  outcomes: new Uint8Array(CHUNK_ROWS),
  verbs: new Uint32Array(CHUNK_ROWS),
  machines: new Uint32Array(CHUNK_ROWS),
  /** An argument is in one of these two. */
  numbers: new Float64Array(CHUNK_ROWS),
  values: new Uint32Array(CHUNK_ROWS),
  answers: new Uint32Array(CHUNK_ROWS),
  errors: new Uint32Array(CHUNK_ROWS),
});

/** The operations of one workload, in invocation order. Each takes about 75 bytes. */
export class OperationColumns {
  readonly #chunks = new Chunks(newChunk);
  readonly #words = new ValueTable<string>();
  readonly #values = new ValueTable<Json>();
  readonly #answers = new ValueTable<Json>();
  readonly #errors = new ValueTable<OperationError>();
  /** The rows of the operations in flight, by operation id. */
  readonly #open = new Map<number, number>();
  /** The most positions between an invocation and its completion. */
  #longest = 0;
  /** Built at the first look-up. */
  #withId: ((id: number) => Sequence<OperationRecord>) | undefined;
  #length = 0;

  /** Returns false if an operation with this id is still in flight. */
  begin({ id, clientIndex, due, t, f, value }: EventOf<'invoke'>, position: number): boolean {
    if (this.#open.has(id)) return false;
    const row = this.#length++;
    const [chunk, at] = [this.#chunks.of(row), row % CHUNK_ROWS];
    chunk.ids[at] = id;
    chunk.clientIndexes[at] = clientIndex;
    chunk.due[at] = due;
    chunk.invokedAt[at] = t;
    chunk.settledAt[at] = Number.POSITIVE_INFINITY;
    chunk.invoked[at] = position;
    chunk.settled[at] = position;
    chunk.verbs[at] = this.#words.numberOf(f);
    if (typeof value === 'number') chunk.numbers[at] = value;
    else chunk.values[at] = this.#values.numberOf(value);
    this.#open.set(id, row);
    this.#withId = undefined;
    return true;
  }

  /** Returns false if no operation with this id is in flight. */
  settle({ type, t, id, machine, value, error }: Completion, position: number): boolean {
    const row = this.#open.get(id);
    if (row === undefined) return false;
    this.#open.delete(id);
    const [chunk, at] = [this.#chunks.of(row), row % CHUNK_ROWS];
    chunk.settledAt[at] = t;
    chunk.settled[at] = position;
    chunk.outcomes[at] = outcomes.indexOf(type);
    chunk.machines[at] = this.#words.numberOf(machine || undefined);
    chunk.answers[at] = this.#answers.numberOf(value);
    chunk.errors[at] = this.#errors.numberOf(error);
    this.#longest = Math.max(this.#longest, position - (chunk.invoked[at] ?? 0));
    return true;
  }

  all(): Sequence<OperationRecord> {
    return viewOf(this.#length, (row) => this.#at(row));
  }

  #at(row: number): OperationRecord {
    const chunk = this.#chunks.of(row);
    const at = row % CHUNK_ROWS;
    const value = this.#values.at(chunk.values[at]);
    return {
      id: chunk.ids[at] ?? 0,
      clientIndex: chunk.clientIndexes[at] ?? 0,
      due: chunk.due[at] ?? 0,
      invokedAt: chunk.invokedAt[at] ?? 0,
      f: this.#words.at(chunk.verbs[at]) ?? '',
      value: value === undefined ? (chunk.numbers[at] ?? 0) : value,
      answer: this.#answers.at(chunk.answers[at]),
      machine: this.#words.at(chunk.machines[at]),
      outcome: outcomes[chunk.outcomes[at] ?? 0] ?? 'open',
      settledAt: chunk.settledAt[at] ?? 0,
      invoked: chunk.invoked[at] ?? 0,
      settled: chunk.settled[at] ?? 0,
      error: this.#errors.at(chunk.errors[at]),
    };
  }

  withId(id: number): OperationRecord | undefined {
    this.#withId ??= indexedBy(this.all(), (operation) => operation.id);
    return this.#withId(id).at(0);
  }

  /** The operation whose invocation or completion is at a position of the history. */
  withEventAt(position: number): OperationRecord | undefined {
    const invoked = viewOf(
      this.#length,
      (row) => this.#chunks.of(row).invoked[row % CHUNK_ROWS] ?? 0,
    );
    for (let row = countBefore(invoked, (one) => one <= position) - 1; row >= 0; row -= 1) {
      const [chunk, at] = [this.#chunks.of(row), row % CHUNK_ROWS];
      const from = chunk.invoked[at] ?? 0;
      if (from === position || chunk.settled[at] === position) return this.#at(row);
      if (from + this.#longest < position) break;
    }
    return undefined;
  }
}

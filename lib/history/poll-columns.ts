import { type Sequence, viewOf } from '../core/sequence.ts';
import { CHUNK_ROWS, Chunks, ValueTable } from './columns.ts';
import type { EventOf } from './history.ts';

type Observation = EventOf<'observation'>;

/** The polls of all machines. Most differ from an earlier one only in their time, or in a counter of their state. */
export class PollColumns {
  readonly #chunks = new Chunks(() => ({
    times: new Float64Array(CHUNK_ROWS),
    positions: new Uint32Array(CHUNK_ROWS),
    states: new Uint32Array(CHUNK_ROWS),
    others: new Uint32Array(CHUNK_ROWS),
  }));
  readonly #states = new ValueTable<Observation['state']>();
  readonly #others = new ValueTable<Observation>();
  #length = 0;

  push(poll: Observation, position: number): void {
    const row = this.#length++;
    const [chunk, at] = [this.#chunks.of(row), row % CHUNK_ROWS];
    chunk.times[at] = poll.t;
    chunk.positions[at] = position;
    chunk.states[at] = this.#states.numberOf(poll.state);
    chunk.others[at] = this.#others.numberOf({ ...poll, t: 0, state: {} });
  }

  all(): { readonly events: Sequence<Observation>; readonly positions: Sequence<number> } {
    return {
      events: viewOf(this.#length, (row) => this.#at(row)),
      positions: viewOf(
        this.#length,
        (row) => this.#chunks.of(row).positions[row % CHUNK_ROWS] ?? 0,
      ),
    };
  }

  #at(row: number): Observation {
    const chunk = this.#chunks.of(row);
    const at = row % CHUNK_ROWS;
    const poll = { ...this.#others.at(chunk.others[at]) } as Observation;
    poll.t = chunk.times[at] ?? 0;
    poll.state = this.#states.at(chunk.states[at]) ?? {};
    return poll;
  }
}

import { isDeepStrictEqual } from 'node:util';
import { countBefore, type Sequence } from '../core/sequence.ts';
import { SharedParts } from './columns.ts';
import type {
  Events,
  History,
  ListOf,
  NonOperationType,
  OperationRecord,
  Recorded,
} from './events.ts';
import type { Header } from './format/header.ts';
import type { Completion } from './format/load-events.ts';
import type { EventOf, HistoryEvent } from './history.ts';
import { OperationColumns } from './operation-columns.ts';
import { PollColumns } from './poll-columns.ts';

/**
 * The recorded events of a run, stored compactly so that a history of gigabytes fits in memory.
 * Operations and polls, which are nearly all events, are stored in columns. Other events are stored
 * as objects.
 */
export class EventLog implements Events {
  readonly #operations = new Map<string, OperationColumns>();
  readonly #polls = new PollColumns();
  readonly #others = new Map<NonOperationType, { events: HistoryEvent[]; positions: number[] }>();
  readonly #parts = new SharedParts();
  #length = 0;
  #endMs = 0;

  get length(): number {
    return this.#length;
  }

  get endMs(): number {
    return this.#endMs;
  }

  /**
   * Appends an event. If it is inconsistent with the earlier events, returns the reason instead.
   */
  push(event: HistoryEvent): string | undefined {
    const problem = this.#tryStore(event);
    if (problem !== undefined) return problem;
    this.#length += 1;
    this.#endMs = Math.max(this.#endMs, event.t);
    return undefined;
  }

  #tryStore(event: HistoryEvent): string | undefined {
    const position = this.#length;
    if (event.type === 'invoke') {
      const isAccepted = this.#columnsOf(event.workload).begin(event, position);
      return isAccepted
        ? undefined
        : `${event.workload} #${event.id} is invoked while it is already in flight`;
    }
    if (isCompletion(event)) {
      const isAccepted = this.#columnsOf(event.workload).settle(event, position);
      return isAccepted
        ? undefined
        : `${event.workload} #${event.id} completes, but is not in flight`;
    }
    if (event.type === 'observation') {
      this.#polls.push(event, position);
      return undefined;
    }
    const same = this.#others.getOrInsertComputed(event.type, () => ({
      events: [],
      positions: [],
    }));
    same.events.push(this.#shared(event));
    same.positions.push(position);
    return undefined;
  }

  /** An equal event that shares what it can with earlier ones. Healthy nodes return equal final reads. */
  #shared(event: HistoryEvent): HistoryEvent {
    if (event.type === 'redundancy' || event.type === 'virtual-ips')
      return this.#parts.within(event);
    if (event.type !== 'final-read' || event.elements === undefined) return event;
    const same = this.of('final-read').find(({ elements }) =>
      isDeepStrictEqual(elements, event.elements),
    );
    return { ...event, elements: same?.elements ?? event.elements };
  }

  #columnsOf(workload: string): OperationColumns {
    return this.#operations.getOrInsertComputed(workload, () => new OperationColumns());
  }

  operations(workload: string): Sequence<OperationRecord> {
    return this.#operations.get(workload)?.all() ?? [];
  }

  recorded<Type extends NonOperationType>(type: Type): ListOf<Type, Recorded<EventOf<Type>>>;
  recorded(type: NonOperationType): Sequence<Recorded<HistoryEvent>> {
    const { events, positions } = this.#ofType(type);
    return events.map((event, row) => ({ event, position: positions.at(row) ?? 0 }));
  }

  of<Type extends NonOperationType>(type: Type): ListOf<Type, EventOf<Type>>;
  of(type: NonOperationType): Sequence<HistoryEvent> {
    return this.#ofType(type).events;
  }

  #ofType(type: NonOperationType): Listed {
    if (type === 'observation') return this.#polls.all();
    return this.#others.get(type) ?? { events: [], positions: [] };
  }

  at(position: number): HistoryEvent | undefined {
    for (const { events, positions } of [this.#polls.all(), ...this.#others.values()]) {
      const row = countBefore(positions, (one) => one < position);
      if (positions.at(row) === position) return events.at(row);
    }
    for (const [workload, columns] of this.#operations) {
      const operation = columns.withEventAt(position);
      if (operation !== undefined) return eventAt(position, workload, operation);
    }
    return undefined;
  }

  invocation(workload: string, id: number): EventOf<'invoke'> | undefined {
    const operation = this.#operations.get(workload)?.withId(id);
    return operation === undefined ? undefined : invocationOf(workload, operation);
  }

  *[Symbol.iterator](): Generator<HistoryEvent> {
    const sources: ((row: number, position: number) => HistoryEvent | undefined)[] = [];
    const [sourceAt, rowAt] = [new Uint16Array(this.#length), new Uint32Array(this.#length)];
    const enter = (positions: Sequence<number>, source: (typeof sources)[number]): void => {
      let row = 0;
      for (const position of positions) {
        sourceAt[position] = sources.length;
        rowAt[position] = row++;
      }
      sources.push(source);
    };
    for (const { events, positions } of [this.#polls.all(), ...this.#others.values()])
      enter(positions, (row) => events.at(row));
    for (const [workload, columns] of this.#operations) {
      const all = columns.all();
      for (const end of ['invoked', 'settled'] as const)
        enter(
          all.map((operation) => operation[end]),
          (row, position) => {
            const operation = all.at(row);
            return operation && eventAt(position, workload, operation);
          },
        );
    }
    for (const [position, source] of sourceAt.entries()) {
      const event = sources[source]?.(rowAt[position] ?? 0, position);
      if (event !== undefined) yield event;
    }
  }
}

/** The events of one type, and the position of each. */
interface Listed {
  readonly events: Sequence<HistoryEvent>;
  readonly positions: Sequence<number>;
}

/**
 * Builds a history from events in the order in which they were recorded. `damage` says what is
 * wrong with the file that they came from. The header is updated with the faults and workloads that
 * were added by hand during the run.
 */
export function historyOf(
  initialHeader: Header,
  events: Iterable<HistoryEvent>,
  damage?: string,
): History {
  const log = new EventLog();
  for (const event of events) {
    const problem = log.push(event);
    if (problem !== undefined) throw new RangeError(problem);
  }
  const header = withLiveChanges(initialHeader, log);
  return damage === undefined ? { header, events: log } : { header, events: log, damage };
}

/** An operation completes as `ok`, as `fail`, or as `info` if it may or may not have been applied. */
function isCompletion(event: { readonly type: string }): event is Completion {
  return event.type === 'ok' || event.type === 'fail' || event.type === 'info';
}

function eventAt(position: number, workload: string, operation: OperationRecord): HistoryEvent {
  const { outcome, settledAt: t, id, machine, answer, error } = operation;
  if (position === operation.invoked || outcome === 'open') {
    return invocationOf(workload, operation);
  }
  return {
    t,
    type: outcome,
    workload,
    id,
    ...(machine === undefined ? {} : { machine }),
    ...(answer === undefined ? {} : { value: answer }),
    ...(error === undefined ? {} : { error }),
  };
}

/** As in the stored format, `due` is the scheduled time and `f` the operation's name. */
const invocationOf = (
  workload: string,
  { id, clientIndex, due, invokedAt, f, value }: OperationRecord,
): EventOf<'invoke'> => ({
  t: invokedAt,
  type: 'invoke',
  workload,
  id,
  clientIndex,
  due,
  f,
  value,
});

/**
 * Extends the header with what was requested during the run: more faults after the planned ones,
 * and new workloads. A reader of the history can then treat both alike.
 */
export function withLiveChanges(header: Header, events: Events): Header {
  const injections = events.of('ordered').map(({ entry }) => entry);
  const begun = events.of('load').flatMap(({ facts }) => (facts === undefined ? [] : [facts]));
  if (injections.length + begun.length === 0) return header;
  const workloads = new Map([...header.workloads, ...begun].map((one) => [one.name, one]));
  return {
    ...header,
    schedule: [...header.schedule, ...injections],
    expect: [...header.expect, ...events.of('ordered').flatMap(({ expect = [] }) => expect)],
    workloads: [...workloads.values()],
  };
}

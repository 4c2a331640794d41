import type { Sequence } from '../core/sequence.ts';
import type { Header } from './format/header.ts';
import type { Completion } from './format/load-events.ts';
import type { Json, OperationError } from './format/values.ts';
import type { EventOf, HistoryEvent } from './history.ts';

/** The types of events that are not operations. */
export type NonOperationType = Exclude<HistoryEvent['type'], 'invoke' | Completion['type']>;

/** A list of the events of one type. Polls are too many for an array. */
export type ListOf<Type, Item> = 'observation' extends Type ? Sequence<Item> : readonly Item[];

/** An event and its position in the history. */
export interface Recorded<Event extends HistoryEvent> {
  readonly event: Event;
  readonly position: number;
}

/** Events in the order in which they were recorded; positions count them from 0. */
export interface Events extends Iterable<HistoryEvent> {
  readonly length: number;
  /** The time of the latest event, or 0 if there is none. */
  readonly endMs: number;
  at(position: number): HistoryEvent | undefined;
  /** The events of one type. */
  of<Type extends NonOperationType>(type: Type): ListOf<Type, EventOf<Type>>;
  /** The events of one type, with their positions. */
  recorded<Type extends NonOperationType>(type: Type): ListOf<Type, Recorded<EventOf<Type>>>;
  /** The operations of a workload in the order in which they began. */
  operations(workload: string): Sequence<OperationRecord>;
  /** The invocation event of an operation. */
  invocation(workload: string, id: number): EventOf<'invoke'> | undefined;
}

/** The complete input of a measure. A finding refers to its evidence by positions in `events`. */
export interface History {
  readonly header: Header;
  readonly events: Events;
  /** What is wrong with the file. Undefined if it was read completely. */
  readonly damage?: string;
}

/** One operation, put together from its two events. */
export interface OperationRecord {
  readonly id: number;
  readonly clientIndex: number;
  readonly due: number;
  readonly invokedAt: number;
  readonly f: string;
  readonly value: Json;
  /** The result, if the operation has one. */
  readonly answer: Json | undefined;
  /** The machine that responded. */
  readonly machine: string | undefined;
  /**
   * `open` if the history ends before the completion. The outcome is then unknown, as with `info`.
   */
  readonly outcome: Completion['type'] | 'open';
  /** Infinity while open. */
  readonly settledAt: number;
  /** Position of its invocation in `history.events`. */
  readonly invoked: number;
  /** The position of its completion, or of its invocation while it is open. */
  readonly settled: number;
  readonly error: OperationError | undefined;
}

/** The event that begins the phase `final`, in which the load stops. Undefined if the run ended earlier. */
export const finalPhaseIn = (events: Events): EventOf<'phase'> | undefined =>
  events.of('phase').find(({ phase }) => phase === 'final');

/** When the load stopped: at the phase `final`, or else at the end of the history. */
export const loadEndOf = ({ events }: Pick<History, 'events'>): number =>
  finalPhaseIn(events)?.t ?? events.endMs;

/** Memoizes a function of a history. Each finding may ask, and a long run has thousands of them. */
export function memoizePerHistory<Made>(
  make: (history: History) => Made,
): (history: History) => Made {
  const known = new WeakMap<History, Made>();
  return (history) => known.getOrInsertComputed(history, make);
}

import { z } from 'zod';
import {
  file,
  log,
  observation,
  redundancy,
  steadiness,
  virtualIps,
} from './format/cluster-events.ts';
import { dataCheck, filled } from './format/data-events.ts';
import { fence, healed, injected, injection, ordered } from './format/fault-events.ts';
import { type Header, headerSchema } from './format/header.ts';
import { completion, finalRead, invoke, load } from './format/load-events.ts';
import { end, harness, phase, type Unhealthy } from './format/run-events.ts';
import { type Current, runNames } from './stored-names.ts';

export const eventSchema = z.discriminatedUnion('type', [
  phase,
  invoke,
  completion,
  injection,
  ordered,
  load,
  injected,
  healed,
  fence,
  observation,
  virtualIps,
  redundancy,
  steadiness,
  log,
  file,
  harness,
  finalRead,
  filled,
  dataCheck,
  end,
]);

/** A line of a history file: the header first, then events in the order they were recorded. */
export const lineSchema = z.union([headerSchema, eventSchema]).meta({
  title: 'Blackstart history, one line',
  description:
    'A history is JSON Lines: one header, then events, append-only. A file without an `end` event is truncated.',
});

export type StoredEvent = z.infer<typeof eventSchema>;
export type StoredEventOf<Type> = Extract<StoredEvent, { type: Type }>;

export type HistoryEvent =
  | Current<Exclude<StoredEvent, { type: 'blow' | 'ordered' }>>
  | (Omit<StoredEventOf<'blow'>, 'type'> & { type: 'injection' })
  | (Omit<StoredEventOf<'ordered'>, 'blow'> & { entry: StoredEventOf<'ordered'>['blow'] });
export type EventOf<Type extends HistoryEvent['type']> = Extract<HistoryEvent, { type: Type }>;
export type Phase = EventOf<'phase'>['phase'];

/** Appends events to the history of a run as they happen. */
export interface Recorder {
  record(event: HistoryEvent): void;
}

/** An event as a file has it. Frequent events avoid the general mapping, which is much slower. */
export function toStoredEvent(event: HistoryEvent): StoredEvent {
  switch (event.type) {
    case 'invoke': {
      const { t, type, workload, id, clientIndex, due, f, value } = event;
      return { t, type, workload, id, lane: clientIndex, due, f, value };
    }
    case 'injection':
      return { ...event, type: 'blow' };
    case 'ordered': {
      const { t, type, index, entry, ...rest } = event;
      return { t, type, index, blow: entry, ...rest };
    }
    case 'injected':
    case 'healed':
    case 'fence':
    case 'harness':
      return runNames.toStored(event);
    default:
      return event;
  }
}

/** The inverse of `toStoredEvent`. */
export function fromStoredEvent(event: StoredEvent): HistoryEvent {
  switch (event.type) {
    case 'invoke': {
      const { t, type, workload, id, lane, due, f, value } = event;
      return { t, type, workload, id, clientIndex: lane, due, f, value };
    }
    case 'blow':
      return { ...event, type: 'injection' };
    case 'ordered': {
      const { blow, ...rest } = event;
      return { ...rest, entry: blow };
    }
    case 'injected':
    case 'healed':
    case 'fence':
    case 'harness':
      return runNames.fromStored(event);
    case 'phase':
    case 'steadiness':
      return event.unhealthy ? { ...event, unhealthy: event.unhealthy.map(withTokenCode) } : event;
    default:
      return event;
  }
}

/** Older histories have no code for a refused token. This derives the code from the sentence. */
const withTokenCode = (one: Unhealthy): Unhealthy =>
  one.code === undefined && one.problem.includes('refuses a valid token')
    ? { ...one, code: 'refused-token' }
    : one;

/** A line of a history file, without its line end. */
export const storedLine = (line: Header | HistoryEvent): string =>
  JSON.stringify(line.type === 'header' ? runNames.toStored(line) : toStoredEvent(line));

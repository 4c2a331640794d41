import { z } from 'zod';
import { log, observation, redundancy, steadiness } from './format/cluster-events.ts';
import { fence, healed, injected, injection, ordered } from './format/fault-events.ts';
import { headerSchema } from './format/header.ts';
import { completion, finalRead, invoke, load } from './format/load-events.ts';
import { end, harness, phase } from './format/run-events.ts';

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
  redundancy,
  steadiness,
  log,
  harness,
  finalRead,
  end,
]);

/** A line of a history file: the header first, then events in the order they were recorded. */
export const lineSchema = z.union([headerSchema, eventSchema]).meta({
  title: 'Blackstart history, one line',
  description:
    'A history is JSON Lines: one header, then events, append-only. A file without an `end` event is truncated.',
});

export type HistoryEvent = z.infer<typeof eventSchema>;
export type EventOf<Type extends HistoryEvent['type']> = Extract<HistoryEvent, { type: Type }>;
export type Phase = EventOf<'phase'>['phase'];
/** Appends events to the history of a run as they happen. */
export interface Recorder {
  record(event: HistoryEvent): void;
}

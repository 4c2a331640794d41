import { countBefore, groupedBy, type Sequence, sortedBy } from '../core/sequence.ts';
import type { Events } from './events.ts';
import type { EventOf } from './history.ts';

/** A status check of one machine, with the position of its event. */
export type Poll = EventOf<'observation'> & { readonly position: number };

/** The polls of one system, in the order of their times. */
export interface SystemPolls {
  readonly all: Sequence<Poll>;
  readonly byMachine: ReadonlyMap<string, Sequence<Poll>>;
}

const known = new WeakMap<Events, ReadonlyMap<string, SystemPolls>>();

/** The polls of each system. They are grouped once, because a history may have millions. */
export const pollsBySystem = (events: Events): ReadonlyMap<string, SystemPolls> =>
  known.getOrInsertComputed(events, () => {
    // Each read builds a new event.
    const polls = events
      .recorded('observation')
      .map(({ event, position }) => Object.assign(event, { position }));
    return new Map(
      groupedBy(polls, ({ system }) => system)
        .entries()
        .map(([system, own]) => {
          const all = sortedBy(own, ({ t }) => t);
          return [system, { all, byMachine: groupedBy(all, ({ machine }) => machine) }];
        }),
    );
  });

/** The polls of one machine in one system, in the order of their times. */
export const pollsOf = (events: Events, system: string, machine: string): Sequence<Poll> =>
  pollsBySystem(events).get(system)?.byMachine.get(machine) ?? [];

/** Of events in the order of their times, those up to and at a time. */
export const upTo = <Event extends { readonly t: number }>(
  events: Sequence<Event>,
  time: number,
): Sequence<Event> =>
  events.slice(
    0,
    countBefore(events, ({ t }) => t <= time),
  );

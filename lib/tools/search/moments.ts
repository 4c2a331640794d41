import { type History, loadEndOf } from '../../history/events.ts';
import type { Move } from '../../model/product/survival-promise.ts';
import type { Injection, NodeEvent } from '../../model/scenario/schedule.ts';
import { type Injected, injectedIn } from './injected.ts';
import { type Sighting, sightingsIn } from './sightings.ts';

/** A scheduled fault and the move that it was generated from. */
export interface GeneratedFault {
  readonly injection: Injection;
  readonly move: Move;
  /** For a fault that waits for an event: the key of its moment. */
  readonly moment?: string;
}

/** A fault of a run that was injected and proven. */
export type InjectedFault = GeneratedFault & Injected;

/** An event in the reaction to a fault, or in the recovery from it. A later run can inject a further fault at it. */
export interface Moment extends Sighting {
  /** The same for the moments of all runs that mean the same stage of a recovery. */
  readonly key: string;
  /** The faults that led to it, since the cluster was last healthy. */
  readonly after: readonly InjectedFault[];
  /** How long its node then showed nothing else, in ms. */
  readonly lastsMs: number;
}

/** What a run showed after one of its faults, until the next one. */
export interface Reaction {
  readonly fault: InjectedFault;
  /** Each event, by `keyOf`. */
  readonly events: ReadonlySet<string>;
  readonly moments: readonly Moment[];
}

export const keyOf = (event: NodeEvent): string => JSON.stringify(event);

/** A run's reactions to its faults, and the events that also happened while the cluster was healthy. */
export function reactionsIn(
  history: History,
  faults: readonly GeneratedFault[],
): { readonly reactions: readonly Reaction[]; readonly routine: ReadonlySet<string> } {
  const injected = injectedIn(history).flatMap((one) => {
    const fault = faults[one.index];
    return fault !== undefined && one.isProven ? { ...fault, ...one } : [];
  });
  const { stabilityMs, observeEveryMs } = history.header;
  const openings = injected.filter(({ moment }) => moment === undefined);
  const sightings = sightingsIn(history, (openings[0]?.from ?? 0) - stabilityMs);
  const between = (from: number, until: number) =>
    sightings.filter(({ t }) => t >= from && t < until);
  const routine = new Set(
    [...openings.map(({ from }) => from), loadEndOf(history)]
      .flatMap((until) => between(until - stabilityMs, until))
      .map(({ event }) => keyOf(event)),
  );
  const reactions = injected.map((fault, at): Reaction => {
    const opening = openings.findLast(({ index }) => index <= fault.index) ?? fault;
    const after = injected.slice(injected.indexOf(opening), at + 1);
    const own = between(fault.from, injected[at + 1]?.from ?? loadEndOf(history)).filter(
      ({ event }) => !routine.has(keyOf(event)),
    );
    const events = new Set(own.map(({ event }) => keyOf(event)));
    // Between the steps of a rolling fault, nothing says which machine is down.
    const isRolling = fault.injection.target.order.order !== 'together';
    return {
      fault,
      events,
      moments: isRolling ? [] : momentsOf(own, after, fault, observeEveryMs),
    };
  });
  return { reactions, routine };
}

/** A fault takes about this long to take effect, so events that are closer together are one moment. */
const TOGETHER_MS = 50;

/** A wait ends at the first occurrence of its event. So only that one is a moment, on the targets and on the others. */
function momentsOf(
  sightings: readonly Sighting[],
  after: readonly InjectedFault[],
  last: InjectedFault,
  pollMs: number,
): readonly Moment[] {
  const keyAt = ({ t, machine, event }: Sighting): string =>
    [
      keyOf(event),
      t < last.until ? 'during' : 'after',
      last.machines.length > 1 ? 'several' : 'one',
      last.machines.includes(machine) ? 'target' : 'other',
    ].join(' ');
  const firsts = new Set(
    Map.groupBy(sightings, keyAt)
      .values()
      .map(([first]) => first),
  );
  return Map.groupBy(sightings, ({ machine }) => machine)
    .values()
    .flatMap((own) => {
      const bursts = burstsOf(own, pollMs);
      return bursts.flatMap((burst, at) => {
        // A poll is late, so a line or a rename marks the moment better.
        const fresh = burst.filter((one) => firsts.has(one));
        const mark =
          fresh.find(({ event }) => 'renamed' in event) ??
          fresh.find(({ event }) => 'log' in event) ??
          fresh[0];
        if (mark === undefined) return [];
        return {
          ...mark,
          key: keyAt(mark),
          after,
          isChange: burst.some(({ isChange }) => isChange),
          lastsMs: (bursts[at + 1]?.[0] ?? mark).t - mark.t,
        };
      });
    })
    .toArray();
}

/** A poll shows a change late, so it belongs to what its node has logged since the poll before. */
function burstsOf(
  sightings: readonly Sighting[],
  pollMs: number,
): readonly (readonly Sighting[])[] {
  const bursts: Sighting[][] = [];
  for (const one of sightings) {
    const open = bursts.at(-1);
    const lateMs = 'role' in one.event || 'state' in one.event ? pollMs : 0;
    if (open?.[0] !== undefined && one.t - open[0].t < TOGETHER_MS + lateMs) open.push(one);
    else bursts.push([one]);
  }
  return bursts;
}

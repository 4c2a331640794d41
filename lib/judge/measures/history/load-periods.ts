import type { History } from '../../../core/history/events.ts';
import type { EventOf } from '../../../core/history/history.ts';
import type { Probe } from './probes.ts';

/** A period in which a workload was running, on the history's clock. */
export interface LoadPeriod {
  readonly from: number;
  readonly until: number;
}

const always: LoadPeriod = { from: Number.NEGATIVE_INFINITY, until: Number.POSITIVE_INFINITY };

/**
 * The periods in which a workload was running. This is the whole run, unless the load was started
 * and stopped by hand.
 */
export function loadPeriods({ events }: History, workload: string): readonly LoadPeriod[] {
  const turns = events.of('load').filter((event) => event.workload === workload);
  if (turns.length === 0) return [always];
  const timesOf = (wanted: EventOf<'load'>['stage']) =>
    turns.filter(({ stage }) => stage === wanted).map(({ t }) => t);
  const ends = [...timesOf('ends'), always.until];
  const begins =
    turns[0]?.stage === 'ends' ? [always.from, ...timesOf('begins')] : timesOf('begins');
  return begins.map((from, place) => ({ from, until: ends[place] ?? always.until }));
}

/**
 * The probes that were due in a period. Probes of a later period are no evidence about an earlier
 * one.
 */
export const probesDueIn = (
  probes: readonly Probe[],
  { from, until }: LoadPeriod,
): readonly Probe[] =>
  from === always.from && until === always.until
    ? probes
    : probes.filter(({ due }) => due >= from && due < until);

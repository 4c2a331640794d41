import type { History } from '../../../history/events.ts';
import { pollsBySystem } from '../../../history/polls.ts';
import type { Finding, Measure, Subject } from '../../verdict/measure.ts';
import { injectedFaults, subjectOf } from '../history/injections.ts';

/**
 * The system that powers machines off on request. If the run did not monitor one, and had no BMCs,
 * fencing was not possible.
 */
export const POWER_SWITCH = 'power-switch';

/**
 * Counts how often the cluster fenced (powered off) a machine. The same machine can count more than
 * once.
 */
export const fenced: Measure = {
  name: 'fenced',
  unit: 'count',
  kind: 'safety',
  stalls: 'none',
  meaning: 'number of times that one machine fenced (powered off) another',
  of: (history) => fencings(history, {}, () => true),
};

/**
 * Counts the fencings from each fault to the next. A fencing before the first fault counts for the
 * first fault.
 */
export const fencedPerFault: Measure = {
  ...fenced,
  name: 'fenced-per-fault',
  meaning: 'number of times that one machine fenced (powered off) another after one fault',
  of: (history) =>
    injectedFaults(history).flatMap((fault, order) =>
      fencings(
        history,
        subjectOf(fault),
        (t) => (order === 0 || t >= fault.from) && t < fault.nextFrom,
      ),
    ),
};

function fencings(
  { events, header }: History,
  subject: Subject,
  counts: (t: number) => boolean,
): readonly Finding[] {
  const all = events.recorded('fence').filter(({ event }) => event.power === 'off');
  const canFence = 'bmcs' in header.topology.settings || pollsBySystem(events).has(POWER_SWITCH);
  if (all.length === 0 && !canFence) return [];
  const cuts = all.filter(({ event }) => counts(event.t));
  const note = cuts
    .map(({ event: { machine, by, t } }) => `${machine} by ${by} at ${(t / 1_000).toFixed(1)} s`)
    .join('; ');
  const evidence = cuts.map(({ position }) => position);
  return [{ status: 'known', subject, value: cuts.length, resolution: 0, evidence, note }];
}

import type { Measure } from '../../../core/verdict/measure.ts';

/**
 * The system that powers machines off on request. If the run did not monitor one, fencing was not
 * possible.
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
  of: ({ events }) => {
    const cuts = events.recorded('fence').filter(({ event }) => event.power === 'off');
    if (
      cuts.length === 0 &&
      !events.of('observation').some(({ system }) => system === POWER_SWITCH)
    )
      return [];
    const note = cuts
      .map(({ event: { machine, by, t } }) => `${machine} by ${by} at ${(t / 1_000).toFixed(1)} s`)
      .join('; ');
    const evidence = cuts.map(({ position }) => position);
    return [{ status: 'known', subject: {}, value: cuts.length, resolution: 0, evidence, note }];
  },
};

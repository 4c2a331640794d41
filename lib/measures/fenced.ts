import type { Measure } from '../core/measure.ts';

/** The system that takes orders to cut the power of machines. Where none was watched, nobody could have been fenced. */
export const POWER_SWITCH = 'power-switch';

/** How often the cluster had the power of one of its machines cut, the same machine again included. */
export const fenced: Measure = {
  name: 'fenced',
  unit: 'count',
  kind: 'safety',
  stalls: 'none',
  meaning: 'times that one machine had the power of another one cut',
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

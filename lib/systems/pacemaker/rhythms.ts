import type { Layers } from '../../core/layers.ts';
import type { Rhythm } from '../../core/rhythm.ts';
import type { Topology } from '../../core/topology.ts';
import { built } from './costs.ts';
import { predictFrom } from './prediction.ts';

/** The monitor interval. A successful monitor logs nothing. */
export const pacemakerRhythms = (layers: Layers, { settings }: Topology): readonly Rhythm[] =>
  predictFrom('program', layers, built.parse(settings))
    .parts.filter(({ part, maxMs }) => part === 'detected' && Number.isFinite(maxMs))
    .map(({ maxMs }) => ({
      ...{ name: 'monitor', tick: 'a run of the monitor', periodMs: maxMs },
      isMetBy: ({ fault }) => fault === 'crash',
    }));

import type { Layers } from '../../core/layers.ts';
import type { PeriodicTimer } from '../../core/rhythm.ts';
import type { Topology } from '../../core/topology.ts';
import { clusterSettings } from './costs.ts';
import { predictFrom } from './prediction.ts';

/** The monitor interval. A successful monitor logs nothing. */
export const pacemakerTimers = (layers: Layers, { settings }: Topology): readonly PeriodicTimer[] =>
  predictFrom('program', layers, clusterSettings.parse(settings))
    .parts.filter(({ part, maxMs }) => part === 'detected' && Number.isFinite(maxMs))
    .map(({ maxMs }) => ({
      ...{ name: 'monitor', tick: 'a run of the monitor', periodMs: maxMs },
      isRelevantTo: ({ fault }) => fault === 'crash',
    }));

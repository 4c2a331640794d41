import type { Layers } from '../../core/layers.ts';
import type { Rhythm } from '../../core/rhythm.ts';
import { tickTimeSeconds } from './prediction.ts';

/** Erlang looks at its connections four times in net_ticktime (kernel: net_tickintensity); a busy one carries no tick. */
export const rabbitmqRhythms = (layers: Layers): readonly Rhythm[] => [
  {
    ...{ name: 'net_ticktime', tick: 'a look for silent nodes' },
    periodMs: (tickTimeSeconds(layers) * 1_000) / 4,
    isMetBy: ({ loss }) => loss?.how === 'silent',
  },
];

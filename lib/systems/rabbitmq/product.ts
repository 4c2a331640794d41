import type { Layers } from '../../core/product/layers.ts';
import type { PeriodicTimer } from '../../core/product/periodic-timer.ts';
import type { Product } from '../../core/product/product.ts';
import { rabbitmqLosses } from './config/data-loss.ts';
import { rabbitmqEffective } from './config/effective.ts';
import { rabbitmqFiles } from './config/file-kinds.ts';
import { RABBITMQ } from './constants.ts';
import { rabbitmqCosts } from './costs.ts';
import { rabbitmqGuarantees } from './guarantees.ts';
import { tickTimeSeconds } from './predict.ts';
import { rabbitmqRecovery } from './recovery.ts';
import { rabbitmq } from './topology.ts';
import { rabbitmqVersions } from './versions.ts';

/**
 * Erlang checks its connections four times per net_ticktime (kernel: net_tickintensity). A busy
 * connection carries no tick.
 */
const rabbitmqTimers = (layers: Layers): readonly PeriodicTimer[] => [
  {
    name: 'net_ticktime',
    tick: 'a check for unresponsive nodes',
    periodMs: (tickTimeSeconds(layers) * 1_000) / 4,
    isRelevantTo: ({ loss }) => loss?.how === 'silent',
  },
];

export const rabbitmqProduct: Product = {
  name: RABBITMQ,
  topology: rabbitmq,
  versions: rabbitmqVersions,
  usualMs: { cluster: 60_000, rejoin: 6_000 },
  files: rabbitmqFiles,
  unknownSetting: /tried to set ([^\s,]+), but there is no setting with that name/,
  effective: rabbitmqEffective,
  losses: rabbitmqLosses,
  costs: rabbitmqCosts,
  recovery: rabbitmqRecovery,
  timers: rabbitmqTimers,
  promise: rabbitmqGuarantees,
  cpu: { underLoadPercent: 56 },
};

import type { Product } from '../../core/product/product.ts';
import { rabbitmqLosses } from './config/data-loss.ts';
import { rabbitmqEffective } from './config/effective.ts';
import { rabbitmqFiles } from './config/file-kinds.ts';
import { RABBITMQ } from './constants.ts';
import { rabbitmqCosts } from './costs.ts';
import { rabbitmqGuarantees } from './guarantees.ts';
import { rabbitmqRecovery } from './recovery.ts';
import { rabbitmqTimers } from './timers.ts';
import { rabbitmq } from './topology.ts';
import { rabbitmqVersions } from './versions.ts';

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

import type { Product } from '../../core/product/product.ts';
import { galeraLosses } from './config/data-loss.ts';
import { galeraEffective } from './config/effective.ts';
import { galeraFiles } from './config/file-kinds.ts';
import { UNKNOWN_SETTING } from './config/options/runtime-only.ts';
import { GALERA } from './constants.ts';
import { galeraCosts } from './costs.ts';
import { galeraGuarantees } from './guarantees.ts';
import { galeraRecovery } from './recovery.ts';
import { galeraTimers } from './timers.ts';
import { galera } from './topology.ts';
import { galeraVersions } from './versions.ts';

export const galeraProduct: Product = {
  name: GALERA,
  topology: galera,
  versions: galeraVersions,
  usualMs: { cluster: 45_000, rejoin: 4_500 },
  files: galeraFiles,
  unknownSetting: UNKNOWN_SETTING,
  effective: galeraEffective,
  losses: galeraLosses,
  costs: galeraCosts,
  recovery: galeraRecovery,
  timers: galeraTimers,
  promise: galeraGuarantees,
  cpu: { underLoadPercent: 37 },
};

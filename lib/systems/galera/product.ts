import type { Product } from '../../core/product.ts';
import { withEnvironment, withServices } from '../../core/with-services.ts';
import { galeraCosts } from './costs.ts';
import { galeraEffective } from './effective.ts';
import { galeraFiles } from './files.ts';
import { galera } from './index.ts';
import { galeraLosses } from './losses.ts';
import { GALERA } from './port.ts';
import { galeraGuarantees } from './promise.ts';
import { galeraRecovery } from './recovery.ts';
import { galeraTimers } from './rhythms.ts';
import { UNKNOWN_SETTING } from './variables-alone.ts';

export const galeraProduct: Product = {
  name: GALERA,
  topology: galera,
  usualMs: { cluster: 45_000, rejoin: 4_500 },
  files: galeraFiles,
  unknownSetting: UNKNOWN_SETTING,
  effective: galeraEffective,
  losses: galeraLosses,
  costs: galeraCosts,
  recovery: galeraRecovery,
  timers: galeraTimers,
  promise: galeraGuarantees,
  plainStart: {
    what: 'three Galera nodes',
    way: 'one node bootstraps, the others join with a state transfer',
    // Each node assumes that no other node has its data.
    topology: () =>
      withServices(galera(), (service) => withEnvironment(service, { GALERA_NODES: '1' })),
    prepared: 'in the image',
    limitMs: 4_000,
  },
  cpu: { underLoadPercent: 37 },
};

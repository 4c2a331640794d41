import type { Product } from '../../core/product.ts';
import { withEnvironment, withServices } from '../../core/with-services.ts';
import { galeraCosts } from './costs.ts';
import { galeraEffective } from './effective.ts';
import { galeraFiles } from './files.ts';
import { galera } from './index.ts';
import { galeraLosses } from './losses.ts';
import { GALERA } from './port.ts';
import { galeraPromise } from './promise.ts';
import { galeraRecovery } from './recovery.ts';
import { galeraRhythms } from './rhythms.ts';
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
  rhythms: galeraRhythms,
  promise: galeraPromise,
  plainStart: {
    what: 'three Galera nodes',
    way: 'one node bootstraps, the others join with a state transfer',
    // Each node assumes that no other node has its data.
    topology: () =>
      withServices(galera(), (service) => withEnvironment(service, { GALERA_NODES: '1' })),
    prepared: 'in the image',
    boundMs: 4_000,
  },
  processor: { underLoadPercent: 37 },
};

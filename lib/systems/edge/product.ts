import type { Product } from '../../core/product/product.ts';
import { edgeCosts } from './costs.ts';
import { edgeEffective } from './effective.ts';
import { edgeFiles } from './files.ts';
import { edgePromise } from './guarantees.ts';
import { EDGE } from './names.ts';
import { edgeTimers } from './periodic-timers.ts';
import { edgeRecovery } from './recovery.ts';
import { edge } from './topology.ts';
import { edgeVersions } from './versions.ts';

export const edgeProduct: Product = {
  name: EDGE,
  topology: edge,
  versions: edgeVersions,
  usualMs: { cluster: 35_000, rejoin: 2_000 },
  files: edgeFiles,
  unknownSetting: /unknown (?:keyword|directive) ["']([^"']+)/,
  effective: edgeEffective,
  costs: edgeCosts,
  recovery: edgeRecovery,
  timers: edgeTimers,
  promise: edgePromise,
};
